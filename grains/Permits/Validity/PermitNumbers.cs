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
    public Task<long> AssignAsync(PermitEntry entry, CancellationToken cancellationToken) =>
        FindFreeAsync(entry, ImmutableHashSet<long>.Empty, cancellationToken);

    /// <summary>Returns the number of each permit. Those that it assigns differ from all others.</summary>
    public async Task<List<long>> AssignAllAsync(
        IReadOnlyList<PlannedPermit> permits,
        CancellationToken cancellationToken
    )
    {
        var used = permits.Select(permit => permit.Number).OfType<long>().ToHashSet();
        var numbers = new List<long>(permits.Count);
        if (permits.Any(permit => permit.Number is null))
        {
            // Otherwise, each of the first concurrent assignments would read or create the key.
            await GetKeyAsync(cancellationToken);
        }

        foreach (var chunk in permits.Chunk(BulkWriteSize.MaxConcurrentCalls))
        {
            // Concurrent assignments share their queries.
            var proposed = await Task.WhenAll(
                chunk.Select(async permit => permit.Number ?? await AssignAsync(permit.Entry, cancellationToken))
            );
            foreach (var (permit, number) in chunk.Zip(proposed))
            {
                var isTaken = permit.Number is null && used.Contains(number);
                numbers.Add(isTaken ? await FindFreeAsync(permit.Entry, used, cancellationToken) : number);
                used.Add(numbers[^1]);
            }
        }

        return numbers;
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

    private async Task<long> FindFreeAsync(
        PermitEntry entry,
        IReadOnlySet<long> used,
        CancellationToken cancellationToken
    )
    {
        var key = await GetKeyAsync(cancellationToken);
        var hash = EncodeIdentity(entry);
        while (true)
        {
            hash = HMACSHA256.HashData(key, hash);
            var number = ToNumber(hash);
            var stored = await register.FindAsync(ManualPermits.GetKey(number), cancellationToken);
            var fits = stored is null || (stored.WithdrawnAt is null && KnownPermit.From(stored).Has(entry));
            if (fits && !used.Contains(stored?.Number ?? number))
            {
                return stored?.Number ?? number;
            }
        }
    }

    private async Task<byte[]> GetKeyAsync(CancellationToken cancellationToken) =>
        _key ??= await secrets.GetOrCreateAsync(
            KeySetting,
            static () => RandomNumberGenerator.GetBytes(32),
            cancellationToken
        );
}
