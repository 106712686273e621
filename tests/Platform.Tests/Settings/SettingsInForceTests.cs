using Microsoft.Extensions.Configuration;

namespace Actors.Platform.Tests.Settings;

public sealed class SettingsInForceTests
{
    [Theory]
    [InlineData("Later:Text", "hush", "*")]
    [InlineData("Later:List", "a,hush", "*")]
    [InlineData("Later:Table:one", "hush", "*")]
    [InlineData("Later:Address", "https://example.org/hush", "https://example.org/*")]
    [InlineData("Later:Address", "https://ada:1234/hush@example.org", "*")]
    [InlineData("Later:Plain", "a,https://ada:hush@example.org/v1?key=hush", "a, https://*@example.org/v1?*")]
    [InlineData("Later:Plain", "https://ada:12/hush@example.org#hush", "https://*@example.org#*")]
    [InlineData("Later:Plain", "https://example.org?user=a@b&key=hush", "*")]
    [InlineData("Kestrel:Certificates:Default:Password", "hush", "*")]
    public void Value_ThatMayBeSecret_IsMasked(string name, string value, string shown) =>
        Assert.Equal(
            shown.Replace("*", EffectiveSettings.Mask, StringComparison.Ordinal),
            Read(new ConfigurationBuilder().AddCommandLine([$"--{name}={value}"]))[name].Value
        );

    [Fact]
    public void Setting_ReportsItsEffectiveSourceAndOriginalName()
    {
        var (file, prefix) = (Path.GetTempFileName(), $"T{Guid.NewGuid():N}_");
        File.WriteAllText(file, """{"Mail":{"From":"file@example.org","Timeout":"00:00:07","Enabled":false}}""");
        Environment.SetEnvironmentVariable(prefix + "MAIL_HOST", "smtp.example.org");
        var settings = Read(
            new ConfigurationBuilder()
                .AddJsonFile(file)
                .AddEnvironmentVariables(prefix)
                .AddCommandLine(["--Mail:From=argument@example.org", "--Mail:Enabled=", "--Mail:Security=tls"])
        );
        File.Delete(file);

        Assert.Equal(("00:00:07", new(SettingSourceKind.File, file)), GetValueAndSource("Mail:Timeout"));
        Assert.Equal(
            ("smtp.example.org", new(SettingSourceKind.Environment, "MAIL_HOST")),
            GetValueAndSource("Mail:Host")
        );
        Assert.Equal(
            ("argument@example.org", new(SettingSourceKind.CommandLine, "--Mail:From")),
            GetValueAndSource("Mail:From")
        );
        Assert.Equal(("true", null), GetValueAndSource("Mail:Enabled"));
        Assert.Equal(("465", null), GetValueAndSource("Mail:Port"));
        Assert.Equal((null, null), GetValueAndSource("Mail:Password"));

        (string?, SettingSource?) GetValueAndSource(string name) =>
            (settings[name].Value, settings[name].Sources.SingleOrDefault());
    }

    private static Dictionary<string, SettingInfo> Read(IConfigurationBuilder configuration)
    {
        var services = new ServiceCollection();
        Assert.Empty(
            new SettingsCatalog()
                .Add<MailOptions>()
                .Add<SampleOptions>()
                .AddFrameworkSettings("Kestrel")
                .BindAndValidate(configuration.Build(), services)
        );
        return services.GetSettings<EffectiveSettings>().All.ToDictionary(setting => setting.Name);
    }

    private sealed class SampleOptions : ISettings
    {
        public static string Section => "Later";

        public string? Text { get; set; }

        public Uri? Address { get; set; }

        public IReadOnlyList<string> List { get; set; } = [];

        public IReadOnlyDictionary<string, IReadOnlyList<string>>? Table { get; set; }

        [NotSecret]
        public IReadOnlyList<string> Plain { get; set; } = [];
    }
}
