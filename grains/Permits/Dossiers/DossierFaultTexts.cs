namespace Actors.Permits;

/// <summary>Converts a dossier's stored faults (missing or invalid data) to messages for staff.</summary>
public static class DossierFaultTexts
{
    /// <summary>Returns the message for an entry of <see cref="Dossier.Faults"/>, or the entry if unknown.</summary>
    public static LocalizableText Describe(string stored) =>
        CodedText.Decode<DossierFault>(stored) switch
        {
            (DossierFault.NotAnObject, [var name]) => Translatable("{property} is not an object", name),
            (DossierFault.NotAList, [var name]) => Translatable("{property} is not a list", name),
            (DossierFault.NotText, [var name]) => Translatable("{property} is not text", name),
            (DossierFault.NotUnicode, [var name]) => Translatable("{property} is not valid Unicode", name),
            (DossierFault.NotAnInteger, [var name]) => Translatable("{property} is not a whole number", name),
            (DossierFault.NotADate, [var name, var value]) => Translatable(
                "{property} is “{value}”, which is not a date",
                name,
                value
            ),
            (DossierFault.FieldNotADate, [var label, var value]) => Translatable(
                "“{field}” is “{value}”, which is not a date",
                label,
                value
            ),
            (DossierFault.DuplicateField, [var label]) => Translatable(
                "“{field}” appears twice: the first value is used",
                label
            ),
            (DossierFault.StateMissing, _) => Translatable("metadata.state is missing"),
            (DossierFault.StateUnknown, [var value]) => Translatable(
                "metadata.state is “{value}”, which is not a known state",
                value
            ),
            (DossierFault.InitiatedAtMissing, _) => Translatable(
                "metadata.initiated_at is missing: the waiting time is not monitored, and the figures estimate the day of submission"
            ),
            (DossierFault.ReceivedAtMissing, _) => Translatable(
                "metadata.received_at is missing: the review time is not monitored"
            ),
            (DossierFault.ProcessedAtMissing, _) => Translatable(
                "metadata.processed_at is missing: the figures estimate the day of the decision, and the applicant gets no email"
            ),
            (DossierFault.BirthDateMissing, var labels) => Translatable(
                "“{field}” is missing: the permit cannot be checked",
                labels is [var chosen] ? chosen : DossierReader.BirthDateLabel
            ),
            (DossierFault.GroupMissing, _) => Translatable(
                "metadata.group.id is missing: the dossier has no department"
            ),
            (DossierFault.StartMissing, _) => Translatable("The first day is missing: the dossier grants no permit"),
            (DossierFault.EndMissing, _) => Translatable("The last day is missing: the dossier grants no permit"),
            (DossierFault.EndBeforeStart, _) => Translatable(
                "The last day is before the first day: the dossier grants no permit"
            ),
            _ => Verbatim(stored),
        };

    public static ImmutableArray<string> Translate(ImmutableArray<string> stored, Language language) =>
        [.. stored.Select(fault => language.Translate(Describe(fault)))];
}
