namespace Actors.Api.Printing;

/// <summary>The result of checking an uploaded PDF.</summary>
/// <param name="Pages">The page count, or null if the file is not a printable PDF.</param>
/// <param name="IsTruncated">Whether the file was rejected because its end is missing.</param>
internal readonly record struct PdfCheckResult(int? Pages, bool IsTruncated = false);
