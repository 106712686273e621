namespace Actors.Api.Tallying.Attendees;

/// <summary>The errors of top-ups, renewals and new members.</summary>
internal static class PassProblems
{
    public static readonly Problem EntryRepeated = new(
        "entry_repeated",
        409,
        Translatable("This card was used less than a minute ago.")
    );
    public static readonly Problem IdInUse = new(
        "request_id_in_use",
        409,
        Translatable("This was already saved with other values. Check the result before you try again.")
    );
    public static readonly Problem NoPeriod = new(
        "type_without_period",
        409,
        Translatable("This ticket type has no period.")
    );

    public static readonly Problem InSession = new(
        "validity_from_session",
        409,
        Translatable("This ticket is valid during its session. Change its session instead.")
    );

    public static Problem? FromStatus(PassStatus status) =>
        status switch
        {
            PassStatus.Withdrawn => TallyProblems.CertificateRevoked,
            PassStatus.IdInUse => IdInUse,
            PassStatus.UnknownExtension => Problem.NotFound,
            PassStatus.NotCounted => new(
                "pass_not_counted",
                409,
                Translatable("Only a ticket with a fixed number of entries can be topped up.")
            ),
            PassStatus.TooManyEntries => new(
                "pass_full",
                409,
                Translatable("This card cannot take more entries. Issue a new one.")
            ),
            PassStatus.TooFewEntries => new(
                "pass_balance_too_low",
                409,
                Translatable("This card does not have that many entries left.")
            ),
            PassStatus.NotLonger => new(
                "pass_not_longer",
                409,
                Translatable("This would add no valid day. Choose a later last day, or check the ticket type’s days.")
            ),
            PassStatus.Superseded => new(
                "renewal_superseded",
                409,
                Translatable("The validity has changed since this renewal. Take back the later change first.")
            ),
            PassStatus.InSession => InSession,
            PassStatus.FollowsPermit => TallyProblems.TicketFollowsPermit,
            _ => null,
        };
}
