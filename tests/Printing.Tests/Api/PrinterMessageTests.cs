using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

public sealed class PrinterMessageTests
{
    [Fact]
    public void ToReport_UnusableNames_DropsThePaperSizesButKeepsTheFault()
    {
        var message = TerminalMessage.Parse(
            """{"printer":{"abilities":{"twoSided":true,"paperSizes":[null,"","a\u0000","a4","a4"]},"problem":""}}"""u8
        );

        var report = message!.Printer!.ToReport();

        Assert.True(new PrinterAbilities(TwoSided: true, Colour: null, ["a4"]).IsSameAs(report.Abilities));
        Assert.Equal("printer-error", report.Problem);
    }

    [Theory]
    [InlineData("iso_a4_210x297mm", "A4")]
    [InlineData("na_letter_8.5x11in", "Letter")]
    [InlineData("Custom", "Custom")]
    public void Shorten_MediaName_ReturnsTheUsualName(string media, string name) =>
        Assert.Equal(name, PaperSizeNames.Shorten(media));
}
