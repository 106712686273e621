namespace Actors.Storage;

/// <summary>
/// A row of the <c>setting</c> table that holds a secret. Register it as a singleton, so that it is converted when
/// encryption is switched on or off.
/// </summary>
/// <param name="Name">The name of the row, which is also the purpose with which it is encrypted.</param>
public sealed record SecretSetting(string Name)
{
    public static SecretSetting ClusterCertificate { get; } = new("cluster-certificate");

    public static SecretSetting DataProtectionKey { get; } = new("data-protection-key");

    /// <summary>The key with which <see cref="FormerStaff"/> hashes addresses.</summary>
    public static SecretSetting FormerStaffKey { get; } = new("former-staff-key");

    /// <summary>The seed from which the credentials of the sample data are derived.</summary>
    public static SecretSetting SampleData { get; } = new("sample-data");
}
