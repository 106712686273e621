using Microsoft.Extensions.Configuration;

namespace Actors.Meetings.Tests.Rules;

/// <summary>Tests dictionary settings, whose keys the operator chooses.</summary>
public sealed class SettingTableTests
{
    [Fact]
    public void Read_ServersAndPools_AreKeyedByName()
    {
        var (options, problems) = Read(
            ("Bbb:Servers:one:Url", "https://one.example.org/bigbluebutton/"),
            ("Bbb:Servers:one:Secret", "s1"),
            ("Bbb:Servers:one:Weight", "2.5"),
            ("Bbb:Servers:two:Url", "https://two.example.org/bigbluebutton/"),
            ("Bbb:Servers:two:Secret", "s2"),
            ("Bbb:Servers:two:Algorithm", "SHA512"),
            ("Bbb:Pools:all", "one, two"),
            ("Bbb:Pools:items:0", "two")
        );

        Assert.Empty(problems);
        Assert.Equal(
            (2.5, "s1", BbbAlgorithm.Sha256),
            (options!.Servers["one"].Weight, options.Servers["one"].Secret, options.Servers["one"].Algorithm)
        );
        Assert.Equal(BbbAlgorithm.Sha512, options.Servers["two"].Algorithm);
        Assert.Equal(["one", "two"], options.GetServerNames("all"));
        Assert.Equal(["two"], options.GetServerNames("items"));
        Assert.Equal(["one"], options.GetServerNames("one"));
        Assert.Empty(options.GetServerNames("three"));
    }

    [Theory]
    [InlineData("Bbb:Servers:one:Adress", "https://x", "Bbb:Servers:one:Adress")]
    [InlineData("Bbb:Servers:one:Algorithm", "md5", "sha1 or sha256 or sha384 or sha512")]
    [InlineData("Bbb:Servers:one:Weight", "-1", "Bbb:Servers:one:Weight")]
    [InlineData("Bbb:Servers:two:Secret", "s", "Bbb:Servers:two needs both Url and Secret")]
    [InlineData("Bbb:Pools:all", "one,three", "names the server three")]
    [InlineData("Bbb:Pools:a b", "one", "'a b'")]
    public void Read_InvalidEntry_NamesTheProblem(string name, string value, string expected)
    {
        var (_, problems) = Read(
            ("Bbb:Servers:one:Url", "https://one.example.org/"),
            ("Bbb:Servers:one:Secret", "s1"),
            (name, value)
        );

        Assert.Contains(problems, problem => problem.Contains(expected, StringComparison.Ordinal));
    }

    private static (MeetingOptions? Options, IReadOnlyList<string> Problems) Read(
        params (string Name, string Value)[] settings
    )
    {
        var arguments = settings.SelectMany(setting => (string[])[$"--{setting.Name}", setting.Value]).ToArray();
        var services = new ServiceCollection();
        var problems = new SettingsCatalog()
            .Add<MeetingOptions>()
            .BindAndValidate(
                (IConfigurationRoot)new ConfigurationBuilder().AddCommandLine(arguments).Build(),
                services
            );
        return (problems.Count == 0 ? services.GetSettings<MeetingOptions>() : null, problems);
    }
}
