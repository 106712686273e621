using Actors.Organisations;

namespace Actors.Platform.Tests.Stores;

public abstract class OrganisationStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    // A one-pixel PNG.
    private const string Png =
        "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==";

    private OrganisationStore Store => Storage.GetService<OrganisationStore>();

    [Fact]
    public async Task Save_DifferentPartsAtOnce_KeepsAllOfThem()
    {
        var details = new OrganisationDetails("Montclair");
        var server = new MailServerSettings("smtp.example.org", 465, MailSecurity.Tls, "hall", "pw", "a@example.org");

        await Task.WhenAll(
            Store.SaveDetailsAsync(details, Cancellation),
            Store.SaveLogoAsync(Convert.FromBase64String(Png), Cancellation),
            Store.SaveMailServerAsync(server, Cancellation),
            Store.SaveModuleAsync(new ProductModule("permits"), isEnabled: false, Cancellation),
            Store.SaveModuleAsync(new ProductModule("meetings"), isEnabled: false, Cancellation)
        );

        var stored = await Store.ReadAsync(Cancellation);
        Assert.Equal(details, stored.Details);
        Assert.Equal(server, stored.MailServer);
        Assert.Equal(1, stored.Logo?.Width);
        Assert.Equal("meetings permits", string.Join(' ', stored.DisabledModules.Select(module => module.Name)));
        Assert.Equal(stored.Version, await Store.ReadVersionAsync(Cancellation));
    }

    [Fact]
    public async Task Refresh_AfterAnotherProcessSaved_SeesChangesAndRemovals()
    {
        var provider = new OrganisationProvider(Store, new OrganisationOptions(), new PublicOptions());
        await Store.SaveDetailsAsync(new OrganisationDetails("Old"), Cancellation);
        await Store.SaveModuleAsync(new ProductModule("events"), isEnabled: false, Cancellation);
        await provider.RefreshAsync(Cancellation);
        Assert.False(provider.Current.IsEnabled(new ProductModule("events")));

        await Store.SaveDetailsAsync(new OrganisationDetails("New"), Cancellation);
        await Store.SaveModuleAsync(new ProductModule("events"), isEnabled: true, Cancellation);
        await provider.RefreshAsync(Cancellation);

        Assert.Equal("New", provider.Current.Name);
        Assert.True(provider.Current.IsEnabled(new ProductModule("events")));
    }

    [Theory]
    [InlineData(null, "https://saved.example")]
    [InlineData("https://configured.example/", "https://configured.example")]
    public async Task PublicUrl_SavedByAnotherProcess_AppliesUnlessItIsConfigured(string? configured, string expected)
    {
        var options = new PublicOptions { Url = configured is null ? null : new Uri(configured) };
        var provider = new OrganisationProvider(Store, new OrganisationOptions(), options);

        await Store.SavePublicUrlAsync("https://saved.example", TestContext.Current.CancellationToken);
        await provider.RefreshAsync(TestContext.Current.CancellationToken);

        Assert.Equal(expected, provider.Current.PublicUrl);
    }

    [Theory]
    [InlineData(null, null, "fr")]
    [InlineData(null, "de", "de")]
    [InlineData("en", "de", "en")]
    [InlineData("fr", "de", "fr")]
    [InlineData(null, "removed", "fr")]
    public async Task Refresh_Language_PrefersTheConfigurationToTheConsole(
        string? configured,
        string? entered,
        string expected
    )
    {
        var publicOptions = new PublicOptions { Language = configured };
        var provider = new OrganisationProvider(Store, new OrganisationOptions(), publicOptions);
        await Store.SaveDetailsAsync(new OrganisationDetails(Language: entered), Cancellation);

        await provider.RefreshAsync(Cancellation);

        Assert.Equal(expected, provider.Current.DefaultLanguage.Code);
    }

    [Theory]
    [InlineData(null, null, "Europe/Paris")]
    [InlineData(null, "Asia/Tokyo", "Asia/Tokyo")]
    [InlineData("Europe/Paris", "Asia/Tokyo", "Europe/Paris")]
    public async Task Refresh_TimeZone_PrefersTheConfigurationToTheConsole(
        string? configured,
        string? entered,
        string expected
    )
    {
        var publicOptions = new PublicOptions { TimeZone = configured };
        var provider = new OrganisationProvider(Store, new OrganisationOptions(), publicOptions);
        await Store.SaveDetailsAsync(new OrganisationDetails(TimeZone: entered), Cancellation);

        await provider.RefreshAsync(Cancellation);

        Assert.Equal(expected, publicOptions.Zone.Id);
    }

    [Fact]
    public async Task Refresh_WithSettingsInTheConfiguration_LetsThemWin()
    {
        var options = new OrganisationOptions { Name = "Configured", DisabledModules = ["permits"] };
        var provider = new OrganisationProvider(Store, options, new PublicOptions());
        var server = new MailServerSettings("console", Port: null, MailSecurity.Tls, "hall", "pw", "a@example.org");
        await Store.SaveDetailsAsync(new OrganisationDetails("Entered", "#aa0000"), Cancellation);
        await Store.SaveMailServerAsync(server, Cancellation);

        await provider.RefreshAsync(Cancellation);

        Assert.Equal(("Configured", "#aa0000"), (provider.Current.Name, provider.Current.Colour));
        Assert.False(provider.Current.IsEnabled(new ProductModule("permits")));
        Assert.Equal("file", new MailServerProvider(new MailOptions { Host = "file" }, provider).Current.Host);
        Assert.Equal("pw", new MailServerProvider(new MailOptions { Password = "other" }, provider).Current.Password);
    }
}
