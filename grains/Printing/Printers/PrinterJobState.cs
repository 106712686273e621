namespace Actors.Printing;

/// <summary>
/// The state of a personal printer's job. The numbers are IPP's job-state values (RFC 8011, 5.3.7), and are stored in
/// the database.
/// </summary>
public enum PrinterJobState
{
    Pending = 3,
    Processing = 5,
    Canceled = 7,
    Aborted = 8,

    /// <summary>The document has become a file with a PIN and is ready to be printed at a terminal.</summary>
    Completed = 9,
}
