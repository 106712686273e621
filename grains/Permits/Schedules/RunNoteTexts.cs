namespace Actors.Permits;

/// <summary>Converts the stored note of a job run to a message for staff.</summary>
public static class RunNoteTexts
{
    /// <summary>Returns the message for a <see cref="ScheduleRun.Note"/>.</summary>
    public static LocalizableText Describe(string stored) =>
        CodedText.Decode<RunNote>(stored).Code switch
        {
            RunNote.NoSource => Translatable("Nothing was imported, because no dossier source is connected."),
            RunNote.RemindersOff => Translatable("Nothing was sent, because reminders are switched off."),
            RunNote.NoDashboardRecipient => Translatable(
                "Nothing was sent, because no recipient is set. Ask your administrator to set {setting}.",
                "DASHBOARD_EMAIL_RECIPIENT"
            ),
            RunNote.DashboardAlreadySent => Translatable(
                "The dashboard was already emailed on this day, and no address gets it twice."
            ),
            RunNote.DashboardEmpty => Translatable("The email had no figures, because no department has any."),
            RunNote.NoReportRecipient => Translatable(
                "The reports were created but not emailed, because no recipient is set. Ask your administrator to "
                    + "set {setting}.",
                "MONTHLY_REPORT_EMAIL_RECIPIENT"
            ),
            RunNote.NoMailServer => Translatable(
                "The emails were queued but not sent, because no mail server is set up. Ask your administrator to "
                    + "set one up."
            ),
            RunNote.AlertMailsBlocked => Translatable(
                "Some applicants were not emailed, because they have no valid address or the decision is too old. "
                    + "Contact them from the list of alerts."
            ),
            _ => Verbatim(stored),
        };
}
