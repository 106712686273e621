using Actors.Api.Operations;
using Actors.Api.Printing;
using Actors.Api.StaffConsole.Printing;
using Actors.Operations;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests that the status names what a converter behind a socket lacks.</summary>
public sealed class ConverterStatusTests
{
    private const string AllPrograms = "tiff docx xlsx pptx pwg gray";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Status_OfAnIncompleteConverter_NamesEachPackage()
    {
        await using var converter = new ManualConverter(
            $"{AllPrograms} libheif:1.15.1 lacks:hdr lacks:formulas lacks:cjk lacks:scripts lacks:emoji lacks:metrics"
        );
        var address = converter.CommandLineArgument.Split('=')[1];
        await using var server = new ApiFactory { Settings = { ["Print:Converter"] = address } };
        using var client = server.CreateClientWithToken();
        await server.Services.GetRequiredService<DocumentConverter>().SupportsAsync("tiff", Cancellation);

        var status = await client.GetStringAsync("/api/status", Cancellation);

        string[] expected =
        [
            "libreoffice-math-nogui",
            "fonts-noto-cjk",
            "fonts-noto-core",
            "fonts-symbola",
            "fonts-liberation2",
        ];
        Assert.All(expected, text => Assert.Contains(text, status, StringComparison.Ordinal));
    }

    [Fact]
    public void CombineConverterFindings_SeveralFaults_LeavesOneForTheHomePage()
    {
        var findings = ConverterGaps
            .Find($"{AllPrograms} lacks:formulas lacks:cjk lacks:emoji".Split(' '))
            .Select(gap => Findings.Create(PrintingSubjects.Converter, FindingLevel.Warning, gap.Effect, gap.Remedy))
            .ToList();
        var other = findings[0] with { Subject = StatusSubjects.Backup };

        var combined = PrintingHome.CombineConverterFindings([other, .. findings]);

        Assert.Equal([StatusSubjects.Backup, PrintingSubjects.Converter], combined.Select(finding => finding.Subject));
    }

    [Fact]
    public void Find_OldLibheifWithoutItsProgram_NamesItOnceWithoutAWarning()
    {
        var gap = Assert.Single(ConverterGaps.Find($"{AllPrograms} libheif:1.15.1 lacks:hdr lacks:hdr".Split(' ')));

        Assert.Contains("has libheif 1.15.1", Language.English.Translate(gap.Effect), StringComparison.Ordinal);
        Assert.Contains("Debian 13", Language.English.Translate(gap.Remedy), StringComparison.Ordinal);
        Assert.False(gap.IsFault);
    }

    [Fact]
    public void Find_CompleteConverter_ReturnsNothing() =>
        Assert.Empty(ConverterGaps.Find($"{AllPrograms} libheif:1.19.7".Split(' ')));

    [Fact]
    public void Find_ConverterForPhotosOnly_HasGapsButNoFault()
    {
        var gaps = ConverterGaps.Find(["tiff"]);

        Assert.NotEmpty(gaps);
        Assert.DoesNotContain(gaps, gap => gap.IsFault);
    }
}
