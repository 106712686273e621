using Actors.Organisations;
using Microsoft.Extensions.Configuration;

namespace Actors.Notifications.Tests.Rules;

public sealed class VapidKeysTests
{
    // Generated with openssl ecparam, ec, tail, base64 and tr. The base64 tool wraps lines at 76 characters.
    private const string PrivateKeyFileContent = "iDScyJc6Xqha9v9k1pmCVf-0QlLjGyzVuSmYrhd8Xgo\n";
    private const string PublicKeyFileContent =
        "BHbrK1GRNx9S28MrDNPoFR2fE75tBvFleWKzKu8gKtlmnrje5Nykprt7NDDZ16utJkTk9SeP9fjz\nofP1bVNKus4\n";
    private static readonly string s_publicKey = PublicKeyFileContent.Replace("\n", "", StringComparison.Ordinal);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Get_OpensslKeyPair_IsUsedUnchanged()
    {
        Assert.Empty(GetValidationErrors(PublicKeyFileContent, PrivateKeyFileContent));

        var pair = await CreateKeys(
                new PushOptions { PublicKey = PublicKeyFileContent, PrivateKey = PrivateKeyFileContent },
                TestStorage.CreateStore<SecretStore>()
            )
            .GetAsync(Cancellation);

        Assert.Equal((s_publicKey, PrivateKeyFileContent.TrimEnd()), (pair.PublicKey, pair.PrivateKey));
    }

    [Fact]
    public void Validate_PaddedStandardBase64_IsAccepted() =>
        Assert.Empty(
            GetValidationErrors(
                s_publicKey.Replace('-', '+').Replace('_', '/') + "=",
                PrivateKeyFileContent.TrimEnd().Replace('-', '+').Replace('_', '/') + "="
            )
        );

    [Fact]
    public async Task Get_WithoutSettings_GeneratesOnePairForAllProcesses()
    {
        var store = TestStorage.CreateStore<SecretStore>();

        var pairs = await Task.WhenAll(
            Enumerable
                .Range(0, 20)
                .Select(_ =>
                    Task.Run(
                        async () => await CreateKeys(new PushOptions(), store).GetAsync(Cancellation),
                        Cancellation
                    )
                )
        );

        var key = Assert.Single(pairs.Select(pair => (pair.PublicKey, pair.PrivateKey)).Distinct());
        Assert.True(VapidKeyPair.TryParse(key.PublicKey, key.PrivateKey, out _, out _));
        Assert.NotEqual(
            key.PublicKey,
            (
                await CreateKeys(new PushOptions(), TestStorage.CreateStore<SecretStore>()).GetAsync(Cancellation)
            ).PublicKey
        );
    }

    [Fact]
    public async Task Get_InvalidStoredKey_ThrowsNamingTheKey()
    {
        var store = TestStorage.CreateStore<SecretStore>();
        await store.GetOrCreateAsync(NotificationSecrets.VapidKey, () => new byte[32], Cancellation);

        var exception = await Assert.ThrowsAsync<InvalidDataException>(async () =>
            await CreateKeys(new PushOptions(), store).GetAsync(Cancellation)
        );

        Assert.Contains("vapid-key", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Validate_MismatchedPair_NamesTheSetting()
    {
        var other = VapidKeyPair.Create();

        var problem = Assert.Single(GetValidationErrors(other.PublicKey, PrivateKeyFileContent));

        Assert.StartsWith("Push:PublicKey does not belong to Push:PrivateKey", problem, StringComparison.Ordinal);
        Assert.DoesNotContain(PrivateKeyFileContent.TrimEnd(), problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "Push:PublicKey and Push:PrivateKey belong together")]
    [InlineData("AAAA", "Push:PublicKey must be 65 bytes")]
    [InlineData("not base64!", "Push:PublicKey must be 65 bytes")]
    [InlineData("iDScyJc6Xqha9v9k1pmCVf-0QlLjGyzVuSmYrhd8Xgo", "Push:PublicKey must be 65 bytes")]
    public void Validate_MalformedPublicKey_NamesTheSetting(string key, string problem) =>
        Assert.StartsWith(
            problem,
            Assert.Single(GetValidationErrors(key, PrivateKeyFileContent)),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("", "Push:PublicKey and Push:PrivateKey belong together")]
    [InlineData("AAAA", "Push:PrivateKey must be a key of P-256")]
    [InlineData("%%%", "Push:PrivateKey must be a key of P-256")]
    [InlineData("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA", "Push:PrivateKey must be a key of P-256")]
    [InlineData("__________________________________________8", "Push:PrivateKey must be a key of P-256")]
    // The order of the curve, and one more, which equals the valid key 1 modulo the order.
    [InlineData("_____wAAAAD__________7zm-q2nF56E87nKwvxjJVE", "Push:PrivateKey must be a key of P-256")]
    [InlineData("_____wAAAAD__________7zm-q2nF56E87nKwvxjJVI", "Push:PrivateKey must be a key of P-256")]
    public void Validate_MalformedPrivateKey_NamesTheSetting(string key, string problem) =>
        Assert.StartsWith(
            problem,
            Assert.Single(GetValidationErrors(PublicKeyFileContent, key)),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("it@example.org")]
    [InlineData("http://example.org")]
    [InlineData("tel:112")]
    public void Validate_InvalidSubject_NamesTheSetting(string subject) =>
        Assert.StartsWith(
            "Push:Subject must be",
            Assert.Single(ReadPushSettings($"--Push:Subject={subject}").Problems),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task AddServices_WithSettings_RegistersAllServices()
    {
        var (services, problems) = ReadPushSettings(
            "--Push:AllowPrivateEndpoints=true",
            "--Push:AllowedHosts=push.apple.com,mozilla.com"
        );
        Assert.Empty(problems);
        services.AddLogging().AddSingleton(TestStorage.CreateStore<SecretStore>());
        services.AddSingleton(OrganisationProvider.Fixed(new()));
        new NotificationsGrainModule().AddServices(services);

        await using var provider = services.BuildServiceProvider(new ServiceProviderOptions { ValidateOnBuild = true });

        Assert.IsType<PushSender>(provider.GetRequiredService<Actors.Notifications.IPushSender>());
        Assert.True(
            provider
                .GetRequiredService<Actors.Notifications.PushEndpointRules>()
                .IsAllowed("http://web.push.apple.com/x", out _, out _)
        );
        Assert.False(
            provider
                .GetRequiredService<Actors.Notifications.PushEndpointRules>()
                .IsAllowed("https://push.example.org/x", out _, out _)
        );
    }

    private static VapidKeyProvider CreateKeys(PushOptions settings, SecretStore store) =>
        new(Options.Create(settings), store);

    private static IReadOnlyList<string> GetValidationErrors(string publicKey, string privateKey) =>
        ReadPushSettings($"--Push:PublicKey={publicKey}", $"--Push:PrivateKey={privateKey}").Problems;

    private static (IServiceCollection Services, IReadOnlyList<string> Problems) ReadPushSettings(
        params string[] arguments
    )
    {
        var services = new ServiceCollection();
        using var configuration = (ConfigurationRoot)new ConfigurationBuilder().AddCommandLine(arguments).Build();
        return (services, new SettingsCatalog().Add<PushOptions>().BindAndValidate(configuration, services));
    }
}
