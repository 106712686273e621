namespace Actors.Tallying.Tests.Rules;

/// <summary>A generated sequence of events at the doors, and the rules and ticket versions that apply to it.</summary>
/// <param name="Seed">Determines the order in which a test delivers the events again.</param>
internal sealed record AdmissionHistory(EntryRules[] Rules, TicketVersion[] Ticket, HistoryStep[] Steps, int Seed)
{
    /// <summary>Paris puts its clocks back 29 hours after this time.</summary>
    public static DateTimeOffset Start { get; } = new(2026, 10, 23, 20, 0, 0, TimeSpan.Zero);

    public static string[] ZoneIds { get; } = [Zone.MainId, "vip"];

    public EntryRulesHistory CreateRulesHistory() =>
        new(
            Rules.Length,
            [.. Rules],
            Rules.Max(version => version.GetHighestLimit()) + Ticket.Max(version => version.Terms.ExtraEntries)
        );

    public TicketTerms GetTicketAt(DateTimeOffset time) =>
        (Array.FindLast(Ticket, version => version.From <= time) ?? Ticket[0]).Terms;

    /// <summary>Returns this history with only its first rules, each zone changed, and no passes or sessions.</summary>
    public AdmissionHistory WithFixedRules(Func<Zone, Zone> change) =>
        this with
        {
            Rules =
            [
                Rules[0] with
                {
                    Zones = [.. Rules[0].Zones.Select(change)],
                    Types = Rules[0].Types.RemoveAll(type => type is { Policy: not null } or { ValidFor: not null }),
                },
            ],
            Ticket =
            [
                .. Ticket.Select(version =>
                    version with
                    {
                        Terms = version.Terms with { ExtraEntries = 0, SessionId = null },
                    }
                ),
            ],
        };

    public AdmissionHistory WithoutOverrides() =>
        this with
        {
            Steps = [.. Steps.Select(step => step with { Override = null })],
        };

    /// <summary>FsCheck prints this text for a history that fails.</summary>
    public override string ToString() => JsonSerializer.Serialize(this);
}

internal sealed record TicketVersion(DateTimeOffset From, TicketTerms Terms);

/// <param name="Wait">The time since the previous step.</param>
/// <param name="Pick">An arbitrary number that makes the step's minor choices.</param>
/// <param name="Skew">The error of the phone's clock.</param>
internal sealed record HistoryStep(
    StepKind Kind,
    TimeSpan Wait,
    TallyEventType Type,
    string Zone,
    int Phone,
    int Person,
    int Pick,
    TimeSpan Skew,
    ScanAnswer[]? Override
);

internal enum StepKind
{
    Online,
    Offline,

    /// <summary>The phone asks, gets no response, undoes its question and answers by itself.</summary>
    Timeout,

    /// <summary>A client of protocol 1 admits the visitor without reporting an answer.</summary>
    Protocol1Client,

    Undo,
    Sync,

    /// <summary>The phone receives the events of the first phone.</summary>
    Gossip,
}
