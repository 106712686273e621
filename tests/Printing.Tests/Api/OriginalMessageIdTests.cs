using Actors.Api.Printing;
using MimeKit;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests that only a harmless Message-ID is copied into a reply.</summary>
public sealed class OriginalMessageIdTests
{
    [Theory]
    [InlineData("<a@example.org> (added by postmaster)", "a@example.org")]
    [InlineData("\r\n <a@example.org> <b@example.org>", "a@example.org")]
    [InlineData("<a@example.org>\r\n Bcc: eve@example.org", "a@example.org")]
    [InlineData("<é@example.org>", null)]
    [InlineData("", null)]
    public void Find_UnusualHeader_ReturnsOnlyTheId(string header, string? expected) =>
        Assert.Equal(expected, Find(header));

    [Fact]
    public void Find_VeryLongId_ReturnsNull() => Assert.Null(Find($"<{new string('a', 5_000)}@example.org>"));

    private static string? Find(string header)
    {
        using var text = new MemoryStream(Encoding.UTF8.GetBytes($"Message-ID: {header}\r\n\r\n"));
        return OriginalMessageId.Find(HeaderList.Load(text, TestContext.Current.CancellationToken));
    }
}
