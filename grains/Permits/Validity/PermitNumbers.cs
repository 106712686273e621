using System.Buffers.Binary;

namespace Actors.Permits;

/// <summary>Assigns numbers of twelve digits, far above the sequential numbers of a source.</summary>
/// <remarks>
/// A number is derived from the permit's values. Simultaneous requests for one permit therefore reach the same grain,
/// and an old file cannot bring back an erased permit. A secret key keeps the numbers unguessable.
/// </remarks>
public sealed class PermitNumbers(SecretStore secrets, PermitRegister register)
{
    internal const long FirstNumber = 100_000_000_000;
    private const ulong NumberCount = 900_000_000_000;

    private byte[]? _key;

    public static SecretSetting KeySetting { get; } = new("permit-numbers-key");

    /// <summary>Returns the number for these values, skipping those of withdrawn or different permits.</summary>
    public async Task<long> AssignAsync(PermitEntry entry, CancellationToken cancellationToken)
    {
        var key = await GetKeyAsync(cancellationToken);
        var hash = EncodeIdentity(entry);
        while (true)
        {
            hash = HMACSHA256.HashData(key, hash);
            var number = ToNumber(hash);
            var stored = await register.FindAsync(ManualPermits.GetKey(number), cancellationToken);
            if (stored is null || (stored.WithdrawnAt is null && KnownPermit.From(stored).Has(entry)))
            {
                return stored?.Number ?? number;
            }
        }
    }

    /// <summary>Returns the number that <see cref="AssignAsync"/> gives these values if no permit has it.</summary>
    internal async Task<long> DeriveAsync(PermitEntry entry, CancellationToken cancellationToken) =>
        ToNumber(HMACSHA256.HashData(await GetKeyAsync(cancellationToken), EncodeIdentity(entry)));

    internal static bool LooksAssigned(long number) => number is >= FirstNumber and < FirstNumber + (long)NumberCount;

    private static byte[] EncodeIdentity(PermitEntry entry)
    {
        // Details count only where no reference tells a holder's permits apart. Otherwise, importing one more column
        // would bring back an erased permit. For the same reason, the address and the language never count.
        var identity = entry.Reference is null ? entry : entry with { Details = null };
        return DossierCodec.Encode(identity with { Email = null, Locale = null });
    }

    private static long ToNumber(byte[] hash) =>
        FirstNumber + (long)(BinaryPrimitives.ReadUInt64BigEndian(hash) % NumberCount);

    private async Task<byte[]> GetKeyAsync(CancellationToken cancellationToken) =>
        _key ??= await secrets.GetOrCreateAsync(
            KeySetting,
            static () => RandomNumberGenerator.GetBytes(32),
            cancellationToken
        );
}
