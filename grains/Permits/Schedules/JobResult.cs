namespace Actors.Permits;

/// <summary>What one run of a scheduled job has done.</summary>
/// <param name="Done">The number of items that were changed or sent.</param>
internal sealed record JobResult(long Done, RunNote? Note = null)
{
    /// <summary>Whether a setting kept the job from doing any of its work. Such a run is not a success.</summary>
    public bool IsSkipped =>
        Note is RunNote.NoSource or RunNote.RemindersOff or RunNote.InstructorMailsOff or RunNote.NoDashboardRecipient;
}
