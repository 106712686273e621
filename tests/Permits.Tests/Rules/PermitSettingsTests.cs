using Microsoft.Extensions.Configuration;

namespace Actors.Permits.Tests.Rules;

/// <summary>Tests the startup validation of the permit settings.</summary>
public sealed class PermitSettingsTests
{
    [Fact]
    public void Validate_Defaults_AreAccepted() => Assert.Empty(new PermitOptions().Validate());

    [Theory]
    [InlineData("0 30 6 * * *", 0)]
    [InlineData("-", 0)]
    [InlineData("30 6 * * *", 1)]
    public void Schedule_Configured_NeedsSixFieldsOrADash(string cron, int problemCount)
    {
        var configuration = new ConfigurationBuilder().AddCommandLine([$"--Permits:ALERT_CRON={cron}"]).Build();

        var problems = new SettingsCatalog()
            .Add<PermitOptions>()
            .BindAndValidate(configuration, new ServiceCollection());

        Assert.Equal(problemCount, problems.Count);
        Assert.All(problems, problem => Assert.StartsWith("Permits:ALERT_CRON is", problem, StringComparison.Ordinal));
    }

    [Fact]
    public void Validate_SeveralRecipients_AreAccepted() =>
        Assert.Empty(
            new PermitOptions
            {
                ReportRecipient = "ada@example.org, The office <office@example.org>; ",
                DashboardRecipient = "grace@example.org",
            }.Validate()
        );

    [Theory]
    [InlineData("ada@example.org grace@example.org", "ada@example.org grace@example.org")]
    [InlineData("ada@example.org,office", "office")]
    public void Validate_InvalidRecipient_IsQuotedInTheError(string recipients, string wrong)
    {
        Assert.Equal(
            [
                $"Permits:MONTHLY_REPORT_EMAIL_RECIPIENT has '{wrong}', which is not a valid email address. "
                    + "Separate multiple addresses with commas.",
            ],
            new PermitOptions { ReportRecipient = recipients }.Validate()
        );
        Assert.StartsWith(
            $"Permits:DASHBOARD_EMAIL_RECIPIENT has '{wrong}'",
            Assert.Single(new PermitOptions { DashboardRecipient = recipients }.Validate()),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("MONTHLY_REPORT_EMAIL_RECEPIENT")]
    [InlineData("Permits:MONTHLY_REPORT_EMAIL_RECEPIENT")]
    public void ReportRecipient_UnderTheMisspelledWorkInFranceName_IsRead(string name)
    {
        var services = new ServiceCollection();
        var configuration = new ConfigurationBuilder().AddCommandLine([$"--{name}=ada@example.org"]).Build();

        Assert.Empty(new SettingsCatalog().Add<PermitOptions>().BindAndValidate(configuration, services));

        Assert.Equal("ada@example.org", services.GetSettings<PermitOptions>().ReportRecipient);
    }
}
