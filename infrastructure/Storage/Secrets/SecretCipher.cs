namespace Actors.Storage;

/// <summary>Encrypts and decrypts stored secrets with AES-256-GCM. Without a key, it leaves them in clear.</summary>
/// <remarks>
/// An encrypted value is a prefix followed by the nonce, the tag and the ciphertext in Base64. A value without the
/// prefix is read as it is. The purpose is authenticated, so a secret that is copied to a place with another purpose
/// cannot be decrypted there.
/// </remarks>
public sealed class SecretCipher
{
    internal const int KeyBytes = 32;
    internal const string Prefix = "actors-encrypted-1:";

    private const int NonceBytes = 12;
    private const int TagBytes = 16;
    private const int HeaderBytes = NonceBytes + TagBytes;

    private static readonly byte[] s_prefixBytes = Encoding.ASCII.GetBytes(Prefix);

    private readonly byte[]? _key;

    internal SecretCipher(byte[]? key) => _key = key;

    public bool IsEncrypting => _key is not null;

    internal static SecretCipher None { get; } = new(key: null);

    public string Protect(string purpose, string secret) =>
        Encoding.UTF8.GetString(Protect(purpose, Encoding.UTF8.GetBytes(secret)));

    /// <inheritdoc cref="Unprotect(string, byte[])"/>
    public string Unprotect(string purpose, string stored) =>
        Encoding.UTF8.GetString(Unprotect(purpose, Encoding.UTF8.GetBytes(stored)));

    internal byte[] Protect(string purpose, byte[] secret)
    {
        if (_key is null)
        {
            return secret;
        }

        var message = new byte[HeaderBytes + secret.Length];
        var nonce = message.AsSpan(0, NonceBytes);
        RandomNumberGenerator.Fill(nonce);
        using var aes = new AesGcm(_key, TagBytes);
        aes.Encrypt(
            nonce,
            secret,
            message.AsSpan(HeaderBytes),
            message.AsSpan(NonceBytes, TagBytes),
            Encoding.UTF8.GetBytes(purpose)
        );
        return Encoding.ASCII.GetBytes(Prefix + Convert.ToBase64String(message));
    }

    /// <summary>Returns the secret in a stored value.</summary>
    /// <exception cref="DependencyUnavailableException">The value is encrypted, and there is no key.</exception>
    /// <exception cref="InvalidDataException">The value is damaged, or has another key or purpose.</exception>
    internal byte[] Unprotect(string purpose, byte[] stored)
    {
        if (!stored.AsSpan().StartsWith(s_prefixBytes))
        {
            return stored;
        }

        if (_key is null)
        {
            throw new DependencyUnavailableException(
                $"The secret '{purpose}' is encrypted. Restart this process with Secrets:Key."
            );
        }

        return DecryptOrNull(purpose, stored)
            ?? throw new InvalidDataException($"The secret '{purpose}' is damaged or was encrypted with another key.");
    }

    /// <summary>Decrypts a value, or returns null unless it was encrypted with this key for this purpose.</summary>
    internal byte[]? DecryptOrNull(string purpose, byte[] stored)
    {
        if (_key is null || !stored.AsSpan().StartsWith(s_prefixBytes))
        {
            return null;
        }

        var encoded = Encoding.ASCII.GetString(stored.AsSpan(s_prefixBytes.Length));
        var message = new byte[encoded.Length];
        if (!Convert.TryFromBase64String(encoded, message, out var length) || length < HeaderBytes)
        {
            return null;
        }

        var secret = new byte[length - HeaderBytes];
        using var aes = new AesGcm(_key, TagBytes);
        try
        {
            aes.Decrypt(
                message.AsSpan(0, NonceBytes),
                message.AsSpan(HeaderBytes, secret.Length),
                message.AsSpan(NonceBytes, TagBytes),
                secret.AsSpan(),
                Encoding.UTF8.GetBytes(purpose)
            );
            return secret;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }
}
