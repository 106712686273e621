namespace Actors.Storage;

/// <summary>A row of the <c>setting</c> table that holds a secret. Its name is also its purpose.</summary>
public sealed class SecretSetting
{
    private SecretSetting(string name) => Name = name;

    public static SecretSetting ClusterCertificate { get; } = new("cluster-certificate");

    public static SecretSetting DataProtectionKey { get; } = new("data-protection-key");

    public static SecretSetting MeetingsKey { get; } = new("meetings-key");

    public static SecretSetting UserTokenKeys { get; } = new("push-token-key");

    public static SecretSetting VapidKey { get; } = new("vapid-key");

    public string Name { get; }

    /// <summary>The rows that are converted when encryption is switched on or off.</summary>
    internal static IReadOnlyList<SecretSetting> All =>
        [ClusterCertificate, DataProtectionKey, MeetingsKey, UserTokenKeys, VapidKey];
}
