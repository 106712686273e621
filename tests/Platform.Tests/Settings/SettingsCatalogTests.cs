using System.ComponentModel.DataAnnotations;
using Microsoft.Extensions.Configuration;

namespace Actors.Platform.Tests.Settings;

public sealed class SettingsCatalogTests
{
    private static SettingsCatalog Catalog =>
        new SettingsCatalog().Add<SampleOptions>().AddFrameworkSettings("Logging");

    [Fact]
    public void Read_NothingGiven_KeepsTheDefaults()
    {
        var (options, problems) = Read([]);

        Assert.Empty(problems);
        Assert.Equal(3, options.Number);
        Assert.Empty(options.Items);
    }

    [Fact]
    public void Read_EverySupportedValueType_IsParsed()
    {
        var (options, problems) = Read(
            "--Sample:Number=7",
            "--sample:flag=TRUE",
            "--Sample:Span=00:00:05",
            "--Sample:Address=https://a.example",
            "--Sample:Color=blue",
            "--Sample:Items:0=a",
            "--Sample:Items:1=b",
            "--Sample:Text= x "
        );

        Assert.Empty(problems);
        Assert.Equal(
            (7, true, TimeSpan.FromSeconds(5), Color.Blue, "x"),
            (options.Number, options.Flag, options.Span, options.Color, options.Text)
        );
        Assert.Equal("https://a.example/", options.Address!.AbsoluteUri);
        Assert.Equal(["a", "b"], options.Items);
    }

    [Fact]
    public void Read_PartnerAddressWithoutAScheme_UsesHttps() =>
        Assert.Equal(new("https://a.example/path"), Read("--Sample:Partner= A.example/path ").Options.Partner);

    [Fact]
    public void Read_ListGivenAsOneString_IsSplitIntoItems() =>
        Assert.Equal(["a", "b"], Read("--Sample:Items=a, b").Options.Items);

    [Theory]
    [InlineData("Number", "x", "whole number")]
    [InlineData("Number", "1.5", "whole number")]
    [InlineData("Number", "99999999999", "whole number")]
    [InlineData("Flag", "yes", "true or false")]
    [InlineData("Span", "soon", "duration")]
    [InlineData("Span", "5", "duration")]
    [InlineData("Address", "example.org", "address")]
    [InlineData("Address", "ftp://example.org", "address")]
    [InlineData("Color", "7", "red or blue")]
    public void Read_ValueOfTheWrongType_NamesTheSettingAndExpectedType(string name, string value, string expected)
    {
        var problem = Assert.Single(Read($"--Sample:{name}={value}").Problems);

        Assert.StartsWith($"Sample:{name} is '{value}'", problem, StringComparison.Ordinal);
        Assert.Contains(expected, problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Read_ValueOutOfItsRange_IsRefused() =>
        Assert.Contains("Sample:Number", Assert.Single(Read("--Sample:Number=11").Problems), StringComparison.Ordinal);

    [Fact]
    public void Read_CustomValidation_IsApplied() =>
        Assert.Equal("Sample:Text is forbidden.", Assert.Single(Read("--Sample:Text=forbidden").Problems));

    [Theory]
    [InlineData("Sample:Numbr", "Did you mean Sample:Number?")]
    [InlineData("Smple:Number", "Did you mean Sample:Number?")]
    [InlineData("Sample:Number:0", "Sample:Number:0")]
    [InlineData("Elsewhere:Thing", "--Elsewhere:Thing is not a setting")]
    public void Read_UnknownArgument_IsReportedWithASuggestion(string name, string expected) =>
        Assert.Contains(expected, Assert.Single(Read($"--{name}=1").Problems), StringComparison.Ordinal);

    [Fact]
    public void Read_FrameworkSectionSuchAsLogging_IsNotValidated() =>
        Assert.Empty(Read("--Logging:LogLevel:Default=Debug").Problems);

    [Fact]
    public void Read_SectionNameWithoutValue_IsIgnored() =>
        Assert.Empty(Read("--Sample=", "--Sample:Number=1").Problems);

    [Theory]
    [InlineData("--Sample:Word=x")]
    [InlineData("--SAMPLE_TEXT=x")]
    [InlineData("--Sample:Text=x", "--SAMPLE_TEXT=x ", "--Sample:Word=")]
    public void Read_Alias_SetsTheSetting(params string[] arguments)
    {
        var (options, problems) = Read(arguments);

        Assert.Empty(problems);
        Assert.Equal("x", options.Text);
    }

    [Fact]
    public void Read_ConflictingAliases_AreRejectedWithoutRevealingValues()
    {
        var problem = Assert.Single(Read("--Sample:Word=secret1", "--SAMPLE_TEXT=secret2").Problems);

        Assert.StartsWith(
            "Sample:Word and SAMPLE_TEXT are two names of one setting",
            problem,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("secret", problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Read_UnknownSettingInAFile_IsReportedByName()
    {
        using var json = new MemoryStream(Encoding.UTF8.GetBytes("""{"Sample":{"Numbr":1},"Other":2}"""));
        var configuration = new ConfigurationBuilder().AddJsonStream(json).Build();

        // "Other" is not reported. This JSON comes from a stream, not a file, so only known sections are validated.
        Assert.Contains(
            "Sample:Numbr",
            Assert.Single(Catalog.BindAndValidate(configuration, new ServiceCollection())),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Read_UnrelatedEnvironmentVariables_AreIgnored()
    {
        // A unique prefix isolates these environment variables from other tests. The provider strips it from the keys.
        var prefix = $"T{Guid.NewGuid():N}_";
        Environment.SetEnvironmentVariable(prefix + "SAMPLE_UNIT__NUMBR", "1");
        Environment.SetEnvironmentVariable(prefix + "SAMPLE", "/var/mail/me");
        var configuration = new ConfigurationBuilder().AddEnvironmentVariables(prefix).Build();

        Assert.Equal("1", configuration["Sample_Unit:Numbr"]);
        Assert.Empty(Catalog.BindAndValidate(configuration, new ServiceCollection()));
    }

    [Fact]
    public void Read_PropertyWithoutAPublicSetter_IsNotASetting()
    {
        var (options, problems) = Read("--Sample:Internal=5");

        Assert.Contains("--Sample:Internal is not a setting", Assert.Single(problems), StringComparison.Ordinal);
        Assert.Equal(0, options.Internal);
    }

    [Theory]
    [InlineData("--Other:Text=x", "The added rule saw x.")]
    [InlineData("--Other:Text=forbidden", "Sample:Text is forbidden.")]
    public void Read_AddedNameAndRule_RunsTheRuleOnlyOnAValidSection(string argument, string expected)
    {
        var problems = Catalog
            .AddAlternativeName("Sample:Text", "Other:Text")
            .AddValidation<SampleOptions>(options => [$"The added rule saw {options.Text}."])
            .BindAndValidate(new ConfigurationBuilder().AddCommandLine([argument]).Build(), new ServiceCollection());

        Assert.Equal(expected, Assert.Single(problems));
    }

    [Fact]
    public void Read_SeveralMistakes_ReportsAllWithUnknownNamesFirst() =>
        Assert.Collection(
            Read("--Sample:Number=x", "--Sample:Flag=x", "--Sample:Items:first=x").Problems,
            problem => Assert.Contains("Sample:Items:first is not a setting", problem, StringComparison.Ordinal),
            problem => Assert.StartsWith("Sample:Number", problem, StringComparison.Ordinal),
            problem => Assert.StartsWith("Sample:Flag", problem, StringComparison.Ordinal)
        );

    private static (SampleOptions Options, IReadOnlyList<string> Problems) Read(params string[] arguments)
    {
        var services = new ServiceCollection();
        var problems = Catalog.BindAndValidate(new ConfigurationBuilder().AddCommandLine(arguments).Build(), services);
        using var provider = services.BuildServiceProvider();
        return (provider.GetRequiredService<IOptions<SampleOptions>>().Value, problems);
    }

    private enum Color
    {
        Red,
        Blue,
    }

    private sealed class SampleOptions : ISettings
    {
        public static string Section => "Sample";

        [Range(1, 10)]
        public int Number { get; set; } = 3;

        public bool Flag { get; set; }

        public int Internal { get; internal set; }

        public TimeSpan Span { get; set; }

        public Uri? Address { get; set; }

        [HttpsByDefault]
        public Uri? Partner { get; set; }

        public Color Color { get; set; }

        [AlternativeNames("Sample:Word", "SAMPLE_TEXT")]
        public string? Text { get; set; }

        public IReadOnlyList<string> Items { get; set; } = [];

        public IEnumerable<string> Validate()
        {
            if (Text == "forbidden")
            {
                yield return "Sample:Text is forbidden.";
            }
        }
    }
}
