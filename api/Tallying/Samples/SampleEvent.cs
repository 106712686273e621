namespace Actors.Api.Tallying;

/// <summary>Identifies the sample event. All of its UUIDs follow from the seed, so creating it can be repeated.</summary>
/// <param name="Seed">A random value. It is secret, because the UUID of a reader is its credential.</param>
/// <param name="IsComplete">False until all tickets and readers exist.</param>
internal sealed record SampleEvent(string Slug, Guid Seed, bool IsComplete = false)
{
    public const string SlugPrefix = "sample-";
    public const int TicketCount = 400;

    /// <summary>The doors leave the first tickets alone, so that the user can check them in.</summary>
    public const int ReservedTicketCount = 5;
    public const int EntranceCount = 2;

    /// <summary>The slug has a random part, because the slug of a deleted campaign cannot be used again.</summary>
    public static SampleEvent Create() =>
        new(SlugPrefix + RandomNumberGenerator.GetHexString(6, lowercase: true), Guid.NewGuid());

    public Guid GetTicket(int index) => DeriveUuid($"ticket {index}");

    public Guid GetEntrance(int index) => DeriveUuid($"entrance {index}");

    public Guid GetExit() => DeriveUuid("exit");

    /// <summary>Returns the reader that is left for the user.</summary>
    public Guid GetOwnScanner() => DeriveUuid("own");

    private Guid DeriveUuid(string name) =>
        new(HMACSHA256.HashData(Seed.ToByteArray(), Encoding.UTF8.GetBytes(name)).AsSpan(0, 16));
}
