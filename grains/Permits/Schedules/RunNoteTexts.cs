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
                "Nothing was sent, because no recipient is set, or all have left. Add one under Permits › Options."
            ),
            RunNote.DashboardAlreadySent => Translatable(
                "The figures were already emailed on this day, and no address gets them twice."
            ),
            RunNote.NoReportRecipient => Translatable(
                "The reports are up to date but were not emailed, because no recipient is set, or all have left. "
                    + "Add one under Permits › Options."
            ),
            RunNote.SourceUnavailable => Translatable(
                "The source of dossiers did not answer, so the reports use the dossiers that were already here. They "
                    + "are corrected when it is back."
            ),
            RunNote.NoMailServer => Translatable(
                "The emails were queued but not sent, because no mail server is set up. Ask your administrator to "
                    + "set one up."
            ),
            RunNote.AlertMailsBlocked => Translatable(
                "Some applicants were not emailed, because they have no valid address or the decision is too old. "
                    + "Contact them from the list of alerts."
            ),
            RunNote.InstructorMailsOff => Translatable("Nothing was sent, because the morning email is switched off."),
            RunNote.InstructorsOutsideDomains => Translatable(
                "Some instructors were not emailed, because their addresses are outside the staff’s domains. "
                    + "Permits › Options names them."
            ),
            RunNote.RecordsSkipped => Translatable(
                "Some records of the source could not be read, so a decision may be missing. Your administrator "
                    + "can find the reason in the log."
            ),
            RunNote.TestDossiers => Translatable(
                "Test dossiers were left out, because the procedure or their version of it is not published."
            ),
            _ => Verbatim(stored),
        };
}
