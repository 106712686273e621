using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;

namespace Actors.Notifications;

/// <summary>Our key pair: that of the settings, else one made at the first need and kept in the database, so that all processes have the same.</summary>
internal sealed class VapidKeys(IOptions<PushOptions> settings, SettingStore store)
{
    private const string KeyName = "vapid-key";

    private VapidKeyPair? _pair;

    public async ValueTask<VapidKeyPair> GetAsync(CancellationToken cancellationToken) =>
        _pair ??= settings.Value is { PublicKey: { } publicKey, PrivateKey: { } privateKey }
            ? VapidKeyPair.TryParse(publicKey, privateKey, out var pair, out var wrong)
                ? pair
                : throw new InvalidDataException(wrong)
            : VapidKeyPair.FromPrivate(await store.GetOrCreateAsync(KeyName, VapidKeyPair.NewSecret, cancellationToken))
                ?? throw new InvalidDataException($"The setting {KeyName} in the database is no key of P-256.");
}

/// <summary>The key pair by which push services know us (RFC 8292, section 2).</summary>
internal sealed class VapidKeyPair(string publicKey, string privateKey)
{
    /// <summary>65 bytes as base64url.</summary>
    public string PublicKey => publicKey;

    /// <summary>32 bytes as base64url.</summary>
    public string PrivateKey => privateKey;

    public static VapidKeyPair Create() => FromPrivate(NewSecret())!;

    public static byte[] NewSecret()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return key.ExportParameters(includePrivateParameters: true).D!;
    }

    /// <summary>Takes a pair as it is written in settings, base64url or base64, with or without padding; or says what is wrong with it.</summary>
    public static bool TryParse(
        string publicKey,
        string privateKey,
        [NotNullWhen(true)] out VapidKeyPair? pair,
        [NotNullWhen(false)] out string? wrong
    )
    {
        pair = Decode(privateKey) is { Length: 32 } secret ? FromPrivate(secret) : null;
        wrong =
            pair is null ? "Push:PrivateKey must be a key of P-256: 32 bytes as base64url (api -- vapid makes a pair)."
            : Decode(publicKey) is not { Length: EcPoints.Bytes } point || point[0] != EcPoints.Uncompressed
                ? "Push:PublicKey must be 65 bytes as base64url, an uncompressed point of P-256 (api -- vapid makes a pair)."
            : pair.PublicKey == Base64Url.EncodeToString(point) ? null
            : "Push:PublicKey does not belong to Push:PrivateKey; every subscription would be refused.";
        return wrong is null;
    }

    public static VapidKeyPair? FromPrivate(byte[] secret)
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

/// <summary>Points of P-256 as web push writes them: uncompressed (SEC 1, section 2.3.3).</summary>
internal static class EcPoints
{
    public const int Bytes = 1 + 2 * CoordinateBytes;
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
        if (bytes.Length != Bytes || bytes[0] != Uncompressed)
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

/// <summary>Whom push services write to (RFC 8292, section 2.1).</summary>
internal static class VapidSubject
{
    /// <summary>Of those who give none. It is no address: Apple refuses it, the others do not look.</summary>
    public const string None = "mailto:nobody@actors.invalid";

    // never found from outside (RFC 2606, RFC 6761, RFC 6762, RFC 9476)
    private static readonly string[] s_inside =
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

    /// <summary>Whether somebody outside can reach it, as far as the text tells.</summary>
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
            && !s_inside.Any(name => host.EndsWith($".{name}", StringComparison.OrdinalIgnoreCase));
    }
}

/// <summary>Tells at the start what would be found out only when nobody with an iPhone is told anything.</summary>
internal sealed partial class VapidSubjectCheck(IOptions<PushOptions> settings, ILogger<VapidSubjectCheck> log)
    : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        if (settings.Value.Subject is null)
        {
            LogNoSubject(log);
        }
        else if (!VapidSubject.LooksReachable(settings.Value.Subject))
        {
            LogUnreachable(log, settings.Value.Subject);
        }

        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Push:Subject is not set: Apple's push service refuses what is sent without an address to write to, such as mailto:it@your.domain"
    )]
    private static partial void LogNoSubject(ILogger log);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Push:Subject is {Subject}, which nobody outside can reach: Apple's push service refuses what is sent so"
    )]
    private static partial void LogUnreachable(ILogger log, string subject);
}
