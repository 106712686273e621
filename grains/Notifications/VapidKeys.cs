using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;

namespace Actors.Notifications;

/// <summary>
/// Provides the VAPID key pair. If none is configured, one is generated on first use and stored in the database, so
/// that all processes share it.
/// </summary>
internal sealed class VapidKeys(IOptions<PushOptions> settings, SettingStore store)
{
    private const string KeyName = "vapid-key";

    private VapidKeyPair? _pair;

    public async ValueTask<VapidKeyPair> GetAsync(CancellationToken cancellationToken) =>
        _pair ??= await LoadAsync(cancellationToken);

    private async ValueTask<VapidKeyPair> LoadAsync(CancellationToken cancellationToken)
    {
        if (settings.Value is { PublicKey: { } publicKey, PrivateKey: { } privateKey })
        {
            if (!VapidKeyPair.TryParse(publicKey, privateKey, out var pair, out var error))
            {
                throw new InvalidDataException(error);
            }

            return pair;
        }

        var secret = await store.GetOrCreateAsync(KeyName, VapidKeyPair.GeneratePrivateKey, cancellationToken);
        return VapidKeyPair.FromPrivateKey(secret)
            ?? throw new InvalidDataException($"The setting {KeyName} in the database is not a valid P-256 key.");
    }
}

/// <summary>The key pair that identifies this installation to push services (RFC 8292, section 2).</summary>
internal sealed class VapidKeyPair(string publicKey, string privateKey)
{
    /// <summary>The uncompressed P-256 point: 65 bytes, encoded as base64url.</summary>
    public string PublicKey => publicKey;

    /// <summary>The P-256 private key: 32 bytes, encoded as base64url.</summary>
    public string PrivateKey => privateKey;

    public static VapidKeyPair Create() => FromPrivateKey(GeneratePrivateKey())!;

    public static byte[] GeneratePrivateKey()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportParameters(includePrivateParameters: true).D!;
    }

    /// <summary>Parses and validates a configured pair. Accepts base64url or base64, with or without padding.</summary>
    public static bool TryParse(
        string publicKey,
        string privateKey,
        [NotNullWhen(true)] out VapidKeyPair? pair,
        [NotNullWhen(false)] out string? error
    )
    {
        pair = Decode(privateKey) is { Length: 32 } secret ? FromPrivateKey(secret) : null;
        if (pair is null)
        {
            error = "Push:PrivateKey must be a key of P-256: 32 bytes as base64url. Generate a pair with api -- vapid.";
            return false;
        }

        if (Decode(publicKey) is not { Length: EcPoints.EncodedLength } point || point[0] != EcPoints.Uncompressed)
        {
            error =
                "Push:PublicKey must be 65 bytes as base64url (an uncompressed P-256 point). "
                + "Generate a pair with api -- vapid.";
            return false;
        }

        if (pair.PublicKey != Base64Url.EncodeToString(point))
        {
            error = "Push:PublicKey does not belong to Push:PrivateKey, so push services would reject every message.";
            return false;
        }

        error = null;
        return true;
    }

    /// <summary>Derives the key pair from a private key, or returns null if the key is invalid.</summary>
    public static VapidKeyPair? FromPrivateKey(byte[] secret)
    {
        try
        {
            using var key = ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = secret });
            var point = EcPoints.Encode(key.ExportParameters(includePrivateParameters: false).Q);
            return new VapidKeyPair(Base64Url.EncodeToString(point), Base64Url.EncodeToString(secret));
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    private static byte[]? Decode(string text)
    {
        var url = text.Trim().TrimEnd('=').Replace('+', '-').Replace('/', '_');
        return Base64Url.IsValid(url) ? Base64Url.DecodeFromChars(url) : null;
    }
}

/// <summary>Encodes and validates P-256 points in Web Push's uncompressed format (SEC 1, section 2.3.3).</summary>
internal static class EcPoints
{
    public const int EncodedLength = 1 + 2 * CoordinateBytes;
    public const byte Uncompressed = 4;
    private const int CoordinateBytes = 32;

    public static byte[] Encode(ECPoint point) => [Uncompressed, .. point.X!, .. point.Y!];

    public static ECPoint Decode(ReadOnlySpan<byte> bytes) =>
        new()
        {
            X = bytes.Slice(1, CoordinateBytes).ToArray(),
            Y = bytes.Slice(1 + CoordinateBytes, CoordinateBytes).ToArray(),
        };

    public static bool IsPoint(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length != EncodedLength || bytes[0] != Uncompressed)
        {
            return false;
        }

        try
        {
            using var key = ECDiffieHellman.Create(
                new ECParameters { Curve = ECCurve.NamedCurves.nistP256, Q = Decode(bytes) }
            );
            return true;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }
}

/// <summary>The contact address that push services can use to reach the operator (RFC 8292, section 2.1).</summary>
internal static class VapidSubject
{
    /// <summary>The placeholder used when no subject is configured. Apple rejects it. Others do not check.</summary>
    public const string Placeholder = "mailto:nobody@actors.invalid";

    // Reserved domains that never resolve on the public internet (RFC 2606, RFC 6761, RFC 6762, RFC 9476).
    private static readonly string[] s_reservedDomains =
    [
        "localhost",
        "invalid",
        "test",
        "example",
        "local",
        "internal",
        "alt",
        "lan",
        "localdomain",
        "home.arpa",
    ];

    /// <summary>Returns whether the subject names a public domain. Does not perform a DNS lookup.</summary>
    public static bool LooksReachable(string? subject)
    {
        if (
            !Uri.TryCreate(subject, UriKind.Absolute, out var uri)
            || (uri.Scheme == Uri.UriSchemeMailto && uri.UserInfo.Length == 0)
        )
        {
            return false;
        }

        var host = uri.IdnHost.TrimEnd('.');
        return uri.HostNameType is UriHostNameType.Dns
            && host.Contains('.', StringComparison.Ordinal)
            && !s_reservedDomains.Any(name => host.EndsWith($".{name}", StringComparison.OrdinalIgnoreCase));
    }
}

/// <summary>
/// Warns at startup about a missing or unreachable VAPID subject. Otherwise the only symptom would be that Apple
/// devices receive no notifications.
/// </summary>
internal sealed partial class VapidSubjectCheck(IOptions<PushOptions> settings, ILogger<VapidSubjectCheck> logger)
    : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        if (settings.Value.Subject is null)
        {
            LogNoSubject(logger);
        }
        else if (!VapidSubject.LooksReachable(settings.Value.Subject))
        {
            LogUnreachable(logger, settings.Value.Subject);
        }

        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Push:Subject is not set, so Apple's push service will reject all messages. "
            + "Set it to a contact address, such as mailto:it@your.domain."
    )]
    private static partial void LogNoSubject(ILogger logger);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Push:Subject is {Subject}, which is not a public address, so Apple's push service will reject all "
            + "messages. Use an address on a public domain."
    )]
    private static partial void LogUnreachable(ILogger logger, string subject);
}
