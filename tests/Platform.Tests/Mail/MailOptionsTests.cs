using Microsoft.Extensions.Configuration;

namespace Actors.Platform.Tests.Mail;

public sealed class MailOptionsTests
{
    [Fact]
    public void Validate_Defaults_AreAccepted() => Assert.Empty(new MailOptions().Validate());

    [Fact]
    public void Validate_HostWithoutASender_ReportsTheFromSetting() =>
        Assert.Contains(
            "Mail:From",
            Assert.Single(new MailOptions { Host = "mail.example.org" }.Validate()),
            StringComparison.Ordinal
        );

    [Fact]
    public void Validate_UserWithoutAPassword_ReportsThePasswordSetting() =>
        Assert.Contains(
            "Mail:Password",
            Assert.Single(new MailOptions { User = "u" }.Validate()),
            StringComparison.Ordinal
        );

    [Fact]
    public void Validate_PasswordWithoutTls_IsRejected() =>
        Assert.Contains(
            "Mail:Security",
            Assert.Single(
                new MailOptions
                {
                    Host = "mail.example.org",
                    From = "a@example.org",
                    User = "u",
                    Password = "p",
                    Security = MailSecurity.None,
                }.Validate()
            ),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("nobody")]
    [InlineData("a@example.org\nBcc: b@example.org")]
    public void Validate_InvalidSender_ReportsTheFromSetting(string from) =>
        Assert.Contains(
            "Mail:From",
            Assert.Single(new MailOptions { From = from }.Validate()),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(MailSecurity.StartTls, 587)]
    [InlineData(MailSecurity.Tls, 465)]
    [InlineData(MailSecurity.None, 25)]
    public void Port_WhenNotSet_DependsOnTheSecurityMode(MailSecurity security, int port) =>
        Assert.Equal(port, new MailOptions { Security = security }.EffectivePort);

    [Theory]
    [InlineData(null, null, MailSecurity.StartTls, 587)]
    [InlineData(true, null, MailSecurity.StartTls, 587)]
    [InlineData(true, 2525, MailSecurity.StartTls, 2525)]
    [InlineData(true, 465, MailSecurity.Tls, 465)]
    [InlineData(null, 465, MailSecurity.Tls, 465)]
    [InlineData(false, null, MailSecurity.None, 25)]
    public void SecurityMode_WhenNotSet_DependsOnUseTlsAndThePort(
        bool? useTls,
        int? port,
        MailSecurity security,
        int effectivePort
    )
    {
        var options = new MailOptions { UseTls = useTls, Port = port };

        Assert.Equal((security, effectivePort), (options.EffectiveSecurity, options.EffectivePort));
    }

    [Theory]
    [InlineData(MailSecurity.None, true)]
    [InlineData(MailSecurity.Tls, false)]
    public void Validate_SecurityContradictsUseTls_IsRejected(MailSecurity security, bool useTls) =>
        Assert.Contains(
            "contradict",
            Assert.Single(new MailOptions { Security = security, UseTls = useTls }.Validate()),
            StringComparison.Ordinal
        );

    [Fact]
    public void Read_WorkInFranceNames_SetTheOptions()
    {
        var services = new ServiceCollection();
        var arguments = new[]
        {
            "--MAIL_HOST=mail.example.org",
            "--MAIL_PORT=465",
            "--MAIL_FROM=Work In France <wif@example.org>",
            "--MAIL_USERNAME=wif",
            "--MAIL_PASSWORD=secret",
            "--MAIL_USE_TLS=true",
            "--MAIL_ENABLED=false",
        };

        Assert.Empty(
            new SettingsCatalog()
                .Add<MailOptions>()
                .BindAndValidate(new ConfigurationBuilder().AddCommandLine(arguments).Build(), services)
        );
        var options = services.GetSettings<MailOptions>();
        Assert.Equal(
            ("mail.example.org", 465, "Work In France <wif@example.org>"),
            (options.Host, options.Port, options.From)
        );
        Assert.Equal(
            ("wif", "secret", MailSecurity.Tls, false),
            (options.User, options.Password, options.EffectiveSecurity, options.Enabled)
        );
    }
}
