namespace Actors.Tallying.Attendees;

/// <summary>Why tickets would get a wrong answer. In snake case, the names are codes in the API.</summary>
internal enum TicketFault
{
    None,
    TypeOutsideEvent,
    ValidityOutsideEvent,
    TypeNotAdmitted,
    EntranceNeverOpen,
    TypePartlyOutsideEvent,
    ValidityPartlyOutsideEvent,
    EntranceClosedOnDay,
    TypeNamedLikeDay,
    TypeUnknown,
    TypeMissing,
    TooFewEntries,
}
