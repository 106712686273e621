namespace Actors.Api.Privacy;

/// <summary>The form of an export of personal data.</summary>
public enum ExportFormat
{
    /// <summary>For programs.</summary>
    Json,

    /// <summary>A self-contained document to read or print.</summary>
    Html,
}
