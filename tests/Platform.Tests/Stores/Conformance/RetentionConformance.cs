using Actors.Operations;
using Actors.Privacy;
using Actors.Webhooks;
using Microsoft.Extensions.Configuration;

namespace Actors.Platform.Tests.Stores;

public abstract class RetentionConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private readonly RetentionRule _plainRule = new("plain", Verbatim("Plain"), Verbatim(""), TimeSpan.FromDays(90));

    private readonly RetentionRule _ruleWithSetting = new(
        "with-setting",
        Verbatim("With setting"),
        Verbatim(""),
        TimeSpan.FromDays(30)
    )
    {
        Setting = "Webhooks:Retention",
    };

    private RetentionStore Store => Storage.GetService<RetentionStore>();

    [Fact]
    public async Task Get_PrefersTheSettingThenTheChosenPeriodThenTheDefault()
    {
        var periods = CreatePeriods(setting: "400.00:00:00");

        await Store.SavePeriodsAsync(
            new Dictionary<string, int?> { ["plain"] = 7, ["with-setting"] = 8 },
            Cancellation
        );
        Assert.Equal(Storage.Clock.GetUtcNow().AddDays(-7), await periods.GetCutoffAsync(_plainRule, Cancellation));
        Assert.Equal(TimeSpan.FromDays(400), await periods.GetAsync(_ruleWithSetting, Cancellation));
        Assert.Equal(TimeSpan.FromDays(8), await CreatePeriods().GetAsync(_ruleWithSetting, Cancellation));

        await Store.SavePeriodsAsync(
            new Dictionary<string, int?> { ["plain"] = null, ["with-setting"] = 9 },
            Cancellation
        );
        Assert.Equal(_plainRule.Default, await periods.GetAsync(_plainRule, Cancellation));
        Assert.Equal(TimeSpan.FromDays(9), await CreatePeriods().GetAsync(_ruleWithSetting, Cancellation));
    }

    [Fact]
    public async Task Get_InACluster_NeverAppliesLessThanAnotherProcessConfigures()
    {
        var silo = CreatePeriods(isCluster: true);
        var api = CreatePeriods(setting: "400.00:00:00", isCluster: true);
        await Store.SaveReportAsync("silo", new RetentionReport(ProcessRole.Silo, silo.Configured), Cancellation);
        Assert.Equal(DateTimeOffset.UnixEpoch, await silo.GetCutoffAsync(_ruleWithSetting, Cancellation));
        Assert.Equal(_plainRule.Default, await silo.GetAsync(_plainRule, Cancellation));

        await Store.SaveReportAsync("api-1", new RetentionReport(ProcessRole.Api, api.Configured), Cancellation);
        Storage.Clock.Advance(TimeSpan.FromHours(1));
        await Store.SaveReportAsync("api-2", new RetentionReport(ProcessRole.Api, silo.Configured), Cancellation);
        Assert.Equal(TimeSpan.FromDays(400), await silo.GetAsync(_ruleWithSetting, Cancellation));

        await Store.DeleteReportsAsync(ProcessRole.Api, Storage.Clock.GetUtcNow(), Cancellation);
        Assert.Equal(_ruleWithSetting.Default, await silo.GetAsync(_ruleWithSetting, Cancellation));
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
            [_plainRule, _ruleWithSetting],
            Storage.Clock,
            services.GetSettings<EffectiveSettings>(),
            new ConnectionStringsOptions { Actors = isCluster ? "Host=db" : null }
        );
    }
}
