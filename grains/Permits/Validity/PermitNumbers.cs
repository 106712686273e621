using System.Buffers.Binary;

namespace Actors.Permits;

/// <summary>Assigns numbers of twelve digits, far above the sequential numbers of a source.</summary>
/// <remarks>
/// A number is derived from the permit's values. Simultaneous requests for one permit therefore reach the same grain,
/// and an old file cannot bring back an erased permit. A secret key keeps the numbers unguessable.
/// </remarks>
public sealed class PermitNumbers(SecretStore secrets, PermitRegister register)
{
    private const long FirstNumber = 100_000_000_000;
    private const ulong NumberCount = 900_000_000_000;

    private byte[]? _key;

    public static SecretSetting KeySetting { get; } = new("permit-numbers-key");

    /// <summary>Returns the number for these values, skipping those of withdrawn or different permits.</summary>
    public async Task<long> AssignAsync(PermitEntry entry, CancellationToken cancellationToken)
    {
        _key ??= await secrets.GetOrCreateAsync(
            KeySetting,
            static () => RandomNumberGenerator.GetBytes(32),
            cancellationToken
        );

        // Details count only where no reference tells a holder's permits apart. Otherwise, importing one more column
        // would bring back an erased permit. For the same reason, the address and the language never count.
        var identity = entry.Reference is null ? entry : entry with { Details = null };
        var hash = DossierCodec.Encode(identity with { Email = null, Locale = null });
        while (true)
        {
            hash = HMACSHA256.HashData(_key, hash);
            var number = FirstNumber + (long)(BinaryPrimitives.ReadUInt64BigEndian(hash) % NumberCount);
            var stored = await register.FindAsync(ManualPermits.GetKey(number), cancellationToken);
            if (stored is null || (stored.WithdrawnAt is null && KnownPermit.From(stored).Has(entry)))
            {
                return stored?.Number ?? number;
            }
        }
    }
}
