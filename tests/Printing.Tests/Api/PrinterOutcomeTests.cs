using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests what the notification and the email about a personal printer's document promise.</summary>
[Collection(PrintCollection.Name)]
public sealed class PrinterOutcomeTests(PrintApi api)
{
    [Theory]
    [InlineData(2, "Ready to print", "PIN {0}: essay.pdf")]
    [InlineData(1, "Unable to print", "You do not have enough sheets left for this file.")]
    [InlineData(0, "Unable to print", "essay.pdf: Printing is blocked for your account.")]
    public async Task Outcome_OfTwoSheets_IsReadyOnlyWithinTheLimit(int limit, string title, string start)
    {
        var pin = await api.NewFileAsync(pages: 2, number: await api.NewMemberAsync());
        var grains = api.Server.Services.GetRequiredService<IGrainFactory>();
        var file = (await grains.GetPrintFileGrain(pin).GetAsync())!;
        await grains.GetPrintQuotaGrain(file.Owner!.Id).SetLimitAsync(limit);
        var settings = new DocumentSettings(PrintOptions.Default);
        var job = new PrinterJob(
            1,
            file.Id,
            "essay.pdf",
            "mail",
            settings,
            PrinterJobState.Completed,
            Problem: null,
            CreatedAt: default,
            EndedAt: null,
            pin
        );

        var shortfall = await api.Server.Services.GetRequiredService<PrinterService>().FindShortfallAsync(job);

        var text = PrinterTexts.DescribeOutcome(job, shortfall, Language.English, new PrintingOptions());
        Assert.Equal(title, PrinterTexts.GetNotificationTitle(job, shortfall, Language.English));
        Assert.StartsWith(start.Replace("{0}", pin, StringComparison.Ordinal), text, StringComparison.Ordinal);
        Assert.Equal(limit > 0, text.Contains(pin, StringComparison.Ordinal));
    }
}
