namespace Actors.Printing;

/// <summary>The status of a change to a file.</summary>
[GenerateSerializer, Alias("actors.printing.file-status")]
public enum PrintFileStatus
{
    /// <summary>The change succeeded.</summary>
    Done = 0,

    /// <summary>The PIN is not in use.</summary>
    Unknown = 1,

    /// <summary>The upload was rejected, because other content was already uploaded for this PIN.</summary>
    AlreadyUploaded = 2,

    /// <summary>The options select a page beyond the end of the file.</summary>
    NoSuchPage = 3,

    /// <summary>The print would need more than <c>Print:MAX_PAGE_COUNT</c> sheets.</summary>
    TooManySheets = 4,
}
