namespace Actors.Storage;

/// <summary>Registers the encryption of stored secrets.</summary>
public static class SecretsServiceCollectionExtensions
{
    /// <summary>
    /// Makes this process check <c>Secrets:Key</c> at startup, and encrypt or decrypt the stored secrets to match it.
    /// A CLI command must not do that, because it may run alongside a process with other settings.
    /// </summary>
    public static IServiceCollection ApplySecretsKeyAtStartup(this IServiceCollection services) =>
        services
            .Replace(ServiceDescriptor.Singleton<SecretCipher>(provider => OpenCipher(provider, applySettings: true)))
            .AddHostedService<SecretsAnnouncer>();

    internal static IServiceCollection AddSecretStores(this IServiceCollection services) =>
        services
            .AddSingleton(SecretSetting.ClusterCertificate)
            .AddSingleton(SecretSetting.DataProtectionKey)
            .AddSingleton(SecretSetting.FormerStaffKey)
            .AddSingleton(SecretSetting.SampleData)
            .AddSingleton<SecretConverter>()
            .AddSingleton<DataKeyManager>()
            .AddSingleton(provider => OpenCipher(provider, applySettings: false))
            .AddSingleton<SecretStore>()
            .AddSingleton<EncryptingStateSerializer>();

    private static SecretCipher OpenCipher(IServiceProvider provider, bool applySettings)
    {
        var manager = provider.GetRequiredService<DataKeyManager>();
        var options = provider.GetService<SecretsOptions>() ?? new SecretsOptions();
        var opening = applySettings
            ? manager.ApplyAsync(options, CancellationToken.None)
            : manager.ReadAsync(options, CancellationToken.None);
#pragma warning disable VSTHRD002 // Called once, while the services are being created, which is synchronous.
        return opening.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
    }
}
