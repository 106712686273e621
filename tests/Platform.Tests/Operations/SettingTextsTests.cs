using Actors.Api.Settings;
using Actors.Api.StaffConsole.Administration;
using Microsoft.Extensions.Configuration;

namespace Actors.Platform.Tests.Operations;

public sealed class SettingTextsTests
{
    [Fact]
    public void Topics_EverySetting_HasExactlyOneLabel()
    {
        var services = new ServiceCollection();
        var configuration = new ConfigurationBuilder()
            .AddCommandLine([
                .. ModuleFacts.All.SelectMany(module => module.NamedSettingArguments),
                "--Urls=http://localhost:5080",
                "--Logging:LogLevel:Default=Warning",
                "--Kestrel:Limits:MaxConcurrentConnections=10",
            ])
            .Build();
        KnownSettings.Create(ApiModules.All).BindAndValidate(configuration, services);
        var configured = services.GetSettings<EffectiveSettings>().All.Select(setting => setting.Name);
        var texts = SettingTexts.GetTopics(ApiModules.All).SelectMany(topic => topic.Settings).ToList();

        Assert.All(KnownSettings.Create(ApiModules.All).Names.Union(configured), name =>
            Assert.True(texts.Count(text => text.Describes(name)) == 1, $"{name} needs one line in a SettingTopic.")
        );
    }

    [Fact]
    public void Topics_EverySetting_HasAnExplanationUnlessItsLabelSaysItAll()
    {
        string[] selfExplanatory =
        [
            "Organisation:ContactEmail",
            "Organisation:Phone",
            "Organisation:Address",
            "Sessions:IdleTimeout",
            .. ModuleFacts.All.SelectMany(module => module.SelfExplanatorySettings),
        ];

        var unexplained = SettingTexts
            .GetTopics(ApiModules.All)
            .SelectMany(topic => topic.Settings)
            .Where(text => text.Explanation is null)
            .Select(text => text.Key);

        Assert.Empty(unexplained.Except(selfExplanatory, StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("180.00:00:00", "None", "180 days")]
    [InlineData("01:30:00", "None", "90 minutes")]
    [InlineData("00:00:01.5000000", "None", "1.5 s")]
    [InlineData("true", "None", "Yes")]
    [InlineData(null, "None", "Not set")]
    [InlineData("993", "None", "993")]
    [InlineData("168", "Hours", "7 days")]
    [InlineData("26214400", "Bytes", "25 MB")]
    [InlineData("0.25", "Fraction", "25%")]
    [InlineData("0 30 6 * * *", "Schedule", "Every day at 06:30")]
    [InlineData("0 0 7 * * 1", "Schedule", "Every Monday at 07:00")]
    [InlineData("*/5 * * * *", "Schedule", "*/5 * * * *")]
    public void Format_Value_IsReadable(string? value, string unit, string expected) =>
        Assert.Equal(
            expected,
            new SettingValueFormatter(Language.English).Format(value, Enum.Parse<SettingUnit>(unit))
        );
}
