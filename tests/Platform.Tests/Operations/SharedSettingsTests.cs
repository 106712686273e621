using Actors.Api.Operations;
using Actors.Api.Settings;
using Actors.Operations;
using Actors.Silo.Hosting;
using Microsoft.Extensions.Configuration;

namespace Actors.Platform.Tests.Operations;

public sealed class SharedSettingsTests
{
    private const string Mail = "--Mail:Host=smtp.example.org --Mail:From=a@example.org";

    [Theory]
    [InlineData(Mail, "", "The silo s lacks Mail:From, Mail:Host.")]
    [InlineData("", Mail, "The API process a lacks Mail:From, Mail:Host.")]
    [InlineData(Mail, "--MAIL_HOST=smtp.example.org --MAIL_FROM=a@example.org --Mail:Port=587", null)]
    [InlineData("--Push:Subject=mailto:it@example.org", "", "The silo s lacks Push:Subject.")]
    [InlineData("--Backup:Passphrase=hush-hush-hush-hush-hush", "", "The silo s lacks Backup:Passphrase.")]
    [InlineData(
        "--Bbb:Servers:x:Url=https://x.example.org/bigbluebutton/ --Bbb:Servers:x:Secret=hush",
        "",
        "The silo s lacks Bbb:Servers:x:Secret, Bbb:Servers:x:Url."
    )]
    [InlineData(
        "--Public:TimeZone=Europe/Paris",
        "--Public:TimeZone=Europe/Oslo",
        "The processes have different values for Public:TimeZone."
    )]
    [InlineData("--Data:Path=/a --Limits:Reads=5 --Logging:LogLevel:Default=Debug", "--Cluster:Gateway=30000", null)]
    public void Compare_AnApiProcessAndASilo_NamesWhatTheyMustShare(string api, string silo, string? expected)
    {
        var apiSettings = Bind(KnownSettings.Create(ApiModules.All), api);
        var shared = new SharedSettings(
            new Dictionary<string, SettingInfo[]>(StringComparer.Ordinal)
            {
                ["a"] = [.. apiSettings.All],
                ["s"] = [.. Bind(SiloSettings.Create(SiloModules.All), silo).All],
            },
            apiSettings.IsShared
        );

        var findings = shared.Compare([Process("a", ProcessRole.Api), Process("s", ProcessRole.Silo)]).ToList();

        Assert.Equal(expected, findings.SingleOrDefault()?.Message.En);
        Assert.DoesNotContain("hush", JsonSerializer.Serialize(findings), StringComparison.Ordinal);
    }

    private static ProcessInfo Process(string name, ProcessRole role) =>
        new(name, role, "", "", "", default, default, 0, FreeBytes: null, SendsMail: false);

    private static EffectiveSettings Bind(SettingsCatalog catalog, string arguments)
    {
        var services = new ServiceCollection();
        var configuration = new ConfigurationBuilder()
            .AddCommandLine(arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Build();
        catalog.BindAndValidate(configuration, services);
        return services.GetSettings<EffectiveSettings>();
    }
}
