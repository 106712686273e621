using Actors.Operations;
using Actors.Privacy;
using Actors.Silo.Tests.Storage;
using Actors.Webhooks;
using Microsoft.Extensions.Configuration;

namespace Actors.Silo.Tests.Privacy;

public abstract class RetentionConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private readonly RetentionRule _newRule = new("new", Verbatim("New"), Verbatim(""), TimeSpan.FromDays(90));

    private readonly RetentionRule _oldRule = new("old", Verbatim("Old"), Verbatim(""), TimeSpan.FromDays(30))
    {
        Setting = "Webhooks:Retention",
        WasAlwaysApplied = true,
    };

    private RetentionStore Store => Storage.GetService<RetentionStore>();

    [Fact]
    public async Task Get_InANewInstallation_PrefersTheSettingThenTheChosenPeriodThenTheDefault()
    {
        var periods = CreatePeriods(setting: "400.00:00:00");
        Assert.NotNull(await periods.GetConfirmedAtAsync(Cancellation));

        await Store.SavePeriodsAsync(new Dictionary<string, int?> { ["new"] = 7, ["old"] = 8 }, Cancellation);
        Assert.Equal(Storage.Clock.GetUtcNow().AddDays(-7), await periods.GetCutoffAsync(_newRule, Cancellation));
        Assert.Equal(TimeSpan.FromDays(400), await periods.GetAsync(_oldRule, Cancellation));
        Assert.Equal(TimeSpan.FromDays(8), await CreatePeriods().GetAsync(_oldRule, Cancellation));

        await Store.SavePeriodsAsync(new Dictionary<string, int?> { ["new"] = null, ["old"] = 9 }, Cancellation);
        Assert.Equal(_newRule.Default, await periods.GetAsync(_newRule, Cancellation));
        Assert.Equal(TimeSpan.FromDays(9), await CreatePeriods().GetAsync(_oldRule, Cancellation));
    }

    [Fact]
    public async Task Get_AfterAnUpgrade_AppliesOnlyOldRulesUntilConfirmed()
    {
        await Storage
            .GetService<Tables>()
            .WriteAsync("INSERT INTO retention_confirmation (id) VALUES (1)", parameters: null, Cancellation);
        Storage.Restart();
        var periods = CreatePeriods();

        Assert.Null(await periods.GetConfirmedAtAsync(Cancellation));
        Assert.Null(await periods.GetCutoffAsync(_newRule, Cancellation));
        Assert.Equal(_oldRule.Default, await periods.GetAsync(_oldRule, Cancellation));

        var confirmedAt = Storage.Clock.GetUtcNow();
        await Store.ConfirmAsync(Cancellation);
        Storage.Clock.Advance(TimeSpan.FromDays(1));
        await Store.ConfirmAsync(Cancellation);

        Assert.Equal(confirmedAt, await periods.GetConfirmedAtAsync(Cancellation));
        Assert.Equal(_newRule.Default, await periods.GetAsync(_newRule, Cancellation));
    }

    [Fact]
    public async Task Get_InACluster_NeverAppliesLessThanAnotherProcessConfigures()
    {
        var silo = CreatePeriods(isCluster: true);
        var api = CreatePeriods(setting: "400.00:00:00", isCluster: true);
        await Store.SaveReportAsync("silo", new RetentionReport(ProcessRole.Silo, silo.Configured), Cancellation);
        Assert.Equal(DateTimeOffset.UnixEpoch, await silo.GetCutoffAsync(_oldRule, Cancellation));
        Assert.Equal(_newRule.Default, await silo.GetAsync(_newRule, Cancellation));

        await Store.SaveReportAsync("api-1", new RetentionReport(ProcessRole.Api, api.Configured), Cancellation);
        Storage.Clock.Advance(TimeSpan.FromHours(1));
        await Store.SaveReportAsync("api-2", new RetentionReport(ProcessRole.Api, silo.Configured), Cancellation);
        Assert.Equal(TimeSpan.FromDays(400), await silo.GetAsync(_oldRule, Cancellation));

        await Store.DeleteReportsAsync(ProcessRole.Api, Storage.Clock.GetUtcNow(), Cancellation);
        Assert.Equal(_oldRule.Default, await silo.GetAsync(_oldRule, Cancellation));
    }

    private RetentionPeriods CreatePeriods(string? setting = null, bool isCluster = false)
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(new Dictionary<string, string?> { ["Webhooks:Retention"] = setting })
            .Build();
        var services = new ServiceCollection();
        Assert.Empty(new SettingsCatalog().Add<WebhookOptions>().BindAndValidate(configuration, services));
        return new RetentionPeriods(
            Store,
            [_newRule, _oldRule],
            Storage.Clock,
            services.GetSettings<EffectiveSettings>(),
            new ConnectionStringsOptions { Actors = isCluster ? "Host=db" : null }
        );
    }
}
