namespace Actors.Printing;

/// <summary>The result of cancelling a job.</summary>
[GenerateSerializer, Alias("actors.printing.cancel-status")]
public enum CancelStatus
{
    /// <summary>The job was cancelled by this call or an earlier one.</summary>
    Cancelled = 0,

    /// <summary>The job has already begun.</summary>
    Taken = 1,

    /// <summary>The job does not exist or is no longer in the terminal's history.</summary>
    Unknown = 2,
}
