namespace Actors.Permits;

/// <summary>
/// A kind of missing or invalid data in a source record. The names are stored: never rename them.
/// <see cref="DossierFaultTexts"/> has the message for each kind, and shows its arguments.
/// </summary>
internal enum DossierFault
{
    NotAnObject,
    NotAList,
    NotText,
    NotUnicode,
    NotAnInteger,
    NotADate,
    FieldNotADate,
    DuplicateField,
    StateMissing,
    StateUnknown,
    InitiatedAtMissing,
    ReceivedAtMissing,
    ProcessedAtMissing,
    BirthDateMissing,
    GroupMissing,
    StartMissing,
    EndMissing,
    EndBeforeStart,
}
