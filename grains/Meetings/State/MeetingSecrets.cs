namespace Actors.Meetings;

/// <summary>
/// Derives meeting GUIDs, join keys and passwords with HMAC-SHA-256 (RFC 2104). The master key is stored in the
/// database, so every process derives the same values.
/// </summary>
public sealed class MeetingSecrets(SecretStore secrets)
{
    private const int SecretBytes = 16;

    private byte[]? _masterKey;

    public static SecretSetting KeySetting { get; } = new("meetings-key");

    /// <summary>
    /// Derives one of a meeting's secrets, as 32 lowercase hexadecimal digits. <paramref name="purpose"/> says which
    /// one, such as <c>join-user</c>.
    /// </summary>
    /// <exception cref="DependencyUnavailableException">The master key cannot be read.</exception>
    internal async ValueTask<string> DeriveAsync(string purpose, Guid meeting, CancellationToken cancellationToken)
    {
        var hash = await HashAsync($"{purpose}\n{meeting:D}", cancellationToken);
        return Convert.ToHexStringLower(hash.AsSpan(0, SecretBytes));
    }

    /// <summary>Derives an unguessable meeting GUID from a slug and the caller's idempotency key.</summary>
    /// <exception cref="DependencyUnavailableException">The master key cannot be read.</exception>
    public async ValueTask<Guid> DeriveGuidAsync(string slug, string idempotentId, CancellationToken cancellationToken)
    {
        var bytes = (await HashAsync($"guid\n{slug}\n{idempotentId}", cancellationToken)).AsSpan(0, SecretBytes);

        // Set the version and variant bits of a custom (version 8) UUID (RFC 9562, section 5.8).
        bytes[6] = (byte)((bytes[6] & 0x0F) | (8 << 4));
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new Guid(bytes, bigEndian: true);
    }

    private async ValueTask<byte[]> HashAsync(string text, CancellationToken cancellationToken)
    {
        _masterKey ??= await secrets.GetOrCreateAsync(
            KeySetting,
            static () => RandomNumberGenerator.GetBytes(32),
            cancellationToken
        );
        return HMACSHA256.HashData(_masterKey, Encoding.UTF8.GetBytes(text));
    }
}
