using Actors.Api.Settings;
using Actors.Silo.Hosting;
using Microsoft.Extensions.Configuration;

namespace Actors.Platform.Tests.Settings;

/// <summary>Tests that no setting of print-api, work-in-france or Combo is silently ignored.</summary>
public sealed class PredecessorSettingsTests
{
    [Theory]
    [InlineData("DB_DSN", "ConnectionStrings:Actors")]
    [InlineData("REDIS_DSN", "ConnectionStrings:Redis")]
    public void Read_AddressOfAnotherProgramsDatabase_IsRefusedWithOurSetting(string name, string ours)
    {
        var configuration = CreateEnvironment((name, "postgresql://print:hunter2@db/print"));
        var silo = SiloSettings.Create([.. ApiModules.All.Select(module => module.Grains)]);

        foreach (var catalog in (SettingsCatalog[])[KnownSettings.Create(ApiModules.All), silo])
        {
            var problem = Assert.Single(catalog.BindAndValidate(configuration, new ServiceCollection()));
            Assert.StartsWith($"The environment variable {name} ", problem, StringComparison.Ordinal);
            Assert.Contains(ours, problem, StringComparison.Ordinal);
            Assert.DoesNotContain("hunter2", problem, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Read_CombosVapidKeys_AreUsed()
    {
        var keys = VapidKeyPair.Create();
        var configuration = CreateEnvironment(
            ("PWA_VAPID_PUBLIK_KEY", keys.PublicKey),
            ("PWA_VAPID_PRIVATE_KEY", keys.PrivateKey)
        );
        var services = new ServiceCollection();

        Assert.Empty(KnownSettings.Create(ApiModules.All).BindAndValidate(configuration, services));

        var push = services.GetSettings<PushOptions>();
        Assert.Equal((keys.PublicKey, keys.PrivateKey), (push.PublicKey, push.PrivateKey));
    }

    private static IConfigurationRoot CreateEnvironment(params (string Name, string Value)[] variables)
    {
        // A unique prefix isolates these variables from other tests. The provider strips it from the keys.
        var prefix = $"T{Guid.NewGuid():N}_";
        foreach (var (name, value) in variables)
        {
            Environment.SetEnvironmentVariable(prefix + name, value);
        }

        return new ConfigurationBuilder().AddEnvironmentVariables(prefix).Build();
    }
}
