using MimeKit;

namespace Actors.Platform.Tests.Mail;

public sealed class MailMessagesTests
{
    private static readonly DateTimeOffset s_date = new(2026, 11, 22, 9, 5, 1, TimeSpan.FromHours(1));
    private static readonly MailParty s_from = new("counter@example.org", "Le guichet, accueil");
    private static readonly FormatOptions s_formatOptions = CreateCrLfFormatOptions();
    private static readonly OutgoingMail s_mail = new("mail-1", [new("ada@example.org", "Ada")], "Bonjour", "Texte");

    [Fact]
    public void Write_PlainMail_HasItsHeaders()
    {
        var text = WriteMimeText(s_mail, s_from);

        Assert.Contains("Date: Sun, 22 Nov 2026 08:05:01 +0000\r\n", text, StringComparison.Ordinal);
        Assert.Contains("From: Le guichet accueil <counter@example.org>\r\n", text, StringComparison.Ordinal);
        Assert.Contains("To: Ada <ada@example.org>\r\n", text, StringComparison.Ordinal);
        Assert.Contains("Auto-Submitted: auto-generated\r\n", text, StringComparison.Ordinal);
        Assert.Contains("@example.org>\r\n", text.Split("Message-Id: ")[1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Jazz@Sète: \"Été\", 2027", "Jazz Sète 'Été' 2027")]
    [InlineData("Bank <help@example.org>;", "Bank help example.org")]
    [InlineData("St. Mary's (East)", "St. Mary's (East)")]
    [InlineData("@", "")]
    public void Create_NameWithAddressSyntax_ReplacesItOnlyForTheSender(string name, string expected)
    {
        var party = s_from with { Name = name };

        using var message = MailMessages.Create(s_mail with { To = [party], ReplyTo = party }, party, s_date);

        Assert.Equal(expected, message.From[0].Name);
        Assert.Equal(expected, message.ReplyTo[0].Name);
        Assert.Equal(name, message.To[0].Name);
    }

    [Fact]
    public void Write_SameMail_GivesTheSameBytes() =>
        Assert.Equal(WriteMimeText(s_mail, s_from), WriteMimeText(s_mail, s_from));

    [Fact]
    public void Write_AnyMail_IsAsciiInShortLines()
    {
        var mail = s_mail with
        {
            Subject = string.Concat(Enumerable.Repeat("Réunion d'été 🎉 ", 20)),
            Text = new string('é', 500) + "\n" + new string(' ', 200) + "\n.\n",
            Html = "<p>" + new string('x', 2000) + "</p>",
            Attachments = [new("rapport d'été.pdf", "application/pdf", new byte[1000])],
            To = [.. Enumerable.Range(0, 30).Select(i => new MailParty($"someone{i}@example.org", $"Prénom Nom {i}"))],
        };

        foreach (var line in WriteMimeText(mail, s_from).Split("\r\n"))
        {
            Assert.True(line.Length <= 100, line);
            Assert.All(line, c => Assert.True(c is >= ' ' and < '\x7F' or '\t', line));
        }
    }

    [Theory]
    [InlineData("Hi\r\nBcc: evil@example.org")]
    [InlineData("Hi\nBcc: evil@example.org")]
    [InlineData("Hi\rBcc: evil@example.org")]
    public void Write_SubjectWithLineBreaks_AddsNoHeader(string subject)
    {
        var text = WriteMimeText(s_mail with { Subject = subject }, s_from with { Name = subject });

        Assert.DoesNotContain("\nBcc", text, StringComparison.Ordinal);
        Assert.DoesNotContain("\rBcc", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Write_HeaderInjectionInAttachmentName_StaysOneParameter()
    {
        var mail = s_mail with
        {
            Attachments = [new("a\"; x=\r\nBcc: e@x.org/../été.pdf", "text/html\r\nBcc: e@x.org", "x"u8.ToArray())],
        };
        var text = WriteMimeText(mail, s_from);

        Assert.DoesNotContain("\nBcc", text, StringComparison.Ordinal);
        Assert.Contains("application/octet-stream", text, StringComparison.Ordinal);
        Assert.Contains("filename*", text, StringComparison.Ordinal);
    }

    private static FormatOptions CreateCrLfFormatOptions()
    {
        var format = FormatOptions.Default.Clone();
        format.NewLineFormat = NewLineFormat.Dos;
        return format;
    }

    [Theory]
    [InlineData("a1@example.org", "a1@example.org")]
    [InlineData("<a1@example.org>", "a1@example.org")]
    [InlineData("a1@example.org>\r\nBcc: eve@example.org", null)]
    [InlineData("", null)]
    public void Create_Reply_NamesAWellFormedOriginal(string original, string? expected)
    {
        using var message = MailMessages.Create(s_mail with { InReplyTo = original }, s_from, s_date);

        Assert.Equal(expected, message.InReplyTo);
        Assert.Equal(expected, message.References.SingleOrDefault());
        Assert.Equal("auto-replied", message.Headers["Auto-Submitted"]);
    }

    private static string WriteMimeText(OutgoingMail mail, MailParty from)
    {
        using var bytes = new MemoryStream();
        MailMessages.Create(mail, from, s_date).WriteTo(s_formatOptions, bytes);
        return Encoding.Latin1.GetString(bytes.ToArray());
    }
}
