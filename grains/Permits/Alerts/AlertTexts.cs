namespace Actors.Permits;

/// <summary>Describes why an alert was opened or closed.</summary>
public static class AlertTexts
{
    /// <summary>Describes an alert's cause. The French translations are those of work-in-france.</summary>
    public static LocalizableText Describe(AlertCode code) =>
        code switch
        {
            AlertCode.StartMissing => Translatable("accepted, permit start date missing"),
            AlertCode.EndMissing => Translatable("accepted, permit end date missing"),
            AlertCode.EndBeforeStart => Translatable("accepted, permit ends before it starts"),
            AlertCode.TooLong => Translatable("accepted, permit lasts more than 12 months"),
            AlertCode.MessageAfterAcceptance => Translatable("accepted, later message unanswered"),
            AlertCode.MessageAfterRefusal => Translatable("refused, later message unanswered"),
            AlertCode.MessageAfterFiling => Translatable("dismissed, later message unanswered"),
            AlertCode.ReceivedTooLong => Translatable("under review for too long"),
            AlertCode.InitiatedTooLong => Translatable("awaiting review for too long"),
            _ => throw new ArgumentOutOfRangeException(nameof(code), code, "There is no such alert."),
        };

    /// <summary>Names an alert's cause briefly enough for one line of a list.</summary>
    public static string GetTitle(AlertCode code, Language language) =>
        code switch
        {
            AlertCode.StartMissing => language.P("alert", "First day missing"),
            AlertCode.EndMissing => language.P("alert", "Last day missing"),
            AlertCode.EndBeforeStart => language.P("alert", "Dates reversed"),
            AlertCode.TooLong => language.P("alert", "Longer than 12 months"),
            AlertCode.MessageAfterAcceptance => language.P("alert", "Message after acceptance"),
            AlertCode.MessageAfterRefusal => language.P("alert", "Message after refusal"),
            AlertCode.MessageAfterFiling => language.P("alert", "Message after dismissal"),
            AlertCode.ReceivedTooLong => language.P("alert", "Under review for too long"),
            AlertCode.InitiatedTooLong => language.P("alert", "Awaiting review for too long"),
            _ => throw new ArgumentOutOfRangeException(nameof(code), code, "There is no such alert."),
        };

    /// <summary>Describes how long a dossier or a message has waited, in whole days.</summary>
    public static string DescribeAge(TimeSpan age, Language language) =>
        age.Days < 1 ? language.L("Under a day") : language.N("{count} day", "{count} days", age.Days);

    /// <summary>Describes why an alert was closed. Returns null while it is open.</summary>
    public static LocalizableText? DescribeCloseReason(PermitAlert alert) =>
        alert.CloseReason switch
        {
            AlertCloseReason.DatesCorrected => Translatable("the permit dates were corrected"),
            AlertCloseReason.Answered => Translatable("a reply was sent"),
            AlertCloseReason.DeadlineRecalculated => Translatable("the deadline was recalculated"),
            AlertCloseReason.Initiated => Translatable("the dossier is awaiting review again"),
            AlertCloseReason.Received => Translatable("the dossier is now under review"),
            AlertCloseReason.Accepted => Translatable("the dossier was accepted"),
            AlertCloseReason.Refused => Translatable("the dossier was refused"),
            AlertCloseReason.Dismissed => Translatable("the dossier was dismissed"),
            AlertCloseReason.NoLongerApplies => Translatable("the rule no longer applies to this dossier"),
            AlertCloseReason.StateUnknown => Translatable("the dossier’s state is no longer known"),
            _ => null,
        };
}
