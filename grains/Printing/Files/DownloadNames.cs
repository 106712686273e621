namespace Actors.Printing;

/// <summary>Gives a file a second name, under which a terminal downloads one particular print of it.</summary>
/// <remarks>
/// A print-api terminal identifies a job only by its files' names. If it still has a cancelled job with a file, the
/// next print of that file needs another name. Otherwise, the old job could come out at the price of the new one.
/// </remarks>
public static class DownloadNames
{
    /// <summary>No stored name has it, and it is safe in a URL and in a file name on Windows.</summary>
    private const char Separator = '~';

    public static string GetStoredName(string downloadName) =>
        downloadName[(downloadName.IndexOf(Separator, StringComparison.Ordinal) + 1)..];

    internal static string Create(string storedName, Guid print) => $"{print:N}{Separator}{storedName}";
}
