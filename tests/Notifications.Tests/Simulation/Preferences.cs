using Actors.Api.Notifications;
using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>The portal writes as the library, and staff as the town hall.</summary>
[Flags]
internal enum Senders
{
    None = 0,
    Library = 1,
    TownHall = 2,
}

/// <summary>Quiet hours. The two periods overlap.</summary>
internal enum Quiet
{
    NeverQuiet,
    QuietEvening,
    QuietNight,
}

/// <summary>What a user has chosen for all devices, or for one.</summary>
internal sealed record Preferences(Senders Muted = Senders.None, Quiet Quiet = Quiet.NeverQuiet)
{
    public string[] MutedOrigins =>
        [.. new[] { Senders.Library, Senders.TownHall }.Where(Mutes).Select(sender => $"{sender}")];

    public QuietHoursJson? QuietHours =>
        Quiet switch
        {
            Quiet.QuietEvening => new("20:00", "23:00", World.Zone.Id),
            Quiet.QuietNight => new("22:00", "07:00", World.Zone.Id),
            _ => null,
        };

    public static string Describe(IEnumerable<string> mutedOrigins, QuietHoursJson? quiet) =>
        $"mutes [{string.Join(", ", mutedOrigins.Order(StringComparer.Ordinal))}], quiet [{quiet?.From}-{quiet?.To}]";

    public bool Mutes(Senders sender) => Muted.HasFlag(sender);

    public bool IsQuietAt(DateTimeOffset time) =>
        (Quiet, World.Zone.ToLocalTime(time).Hour)
            is
                (Quiet.QuietEvening, >= 20 and < 23)
                or
                (Quiet.QuietNight, >= 22 or < 7);

    public Preferences AddMutesOf(Preferences other) => this with { Muted = Muted | other.Muted };

    public override string ToString() => Describe(MutedOrigins, QuietHours);
}
