namespace Actors.Storage;

/// <summary>Names and deletes the folders in which a restore keeps the files that it replaced.</summary>
/// <remarks>Erasure and retention do not reach them, so one with a database has its last day in its name.</remarks>
public static class ReplacedFolders
{
    public const int KeptDays = 7;

    private const string DayFormat = "yyyy-MM-dd";

    internal static string GetPath(string dataPath, DateTimeOffset now, bool holdsDatabase)
    {
        var path = Path.Combine(dataPath, $"replaced-{now:yyyyMMdd-HHmmss-fff}");
        var lastDay = now.AddDays(KeptDays).ToString(DayFormat, CultureInfo.InvariantCulture);
        return holdsDatabase ? $"{path}-until-{lastDay}" : path;
    }

    internal static string[] ListWithDatabase(string dataPath) =>
        Directory.GetDirectories(dataPath, "replaced-*-until-*");

    internal static void DeleteExpired(string dataPath, DateTimeOffset now)
    {
        foreach (var folder in ListWithDatabase(dataPath))
        {
            var suffix = folder[^DayFormat.Length..];
            if (
                DateOnly.TryParseExact(
                    suffix,
                    DayFormat,
                    CultureInfo.InvariantCulture,
                    DateTimeStyles.None,
                    out var day
                )
                && day < DateOnly.FromDateTime(now.UtcDateTime)
            )
            {
                Directory.Delete(folder, recursive: true);
            }
        }
    }
}
