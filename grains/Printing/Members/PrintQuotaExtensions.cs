namespace Actors.Printing;

/// <summary>Extension methods for calling quota grains.</summary>
public static class PrintQuotaExtensions
{
    /// <summary>Releases the sheets reserved for files that have been printed or will not be printed.</summary>
    public static async Task ReleaseSheetsAsync(this IGrainFactory grains, IEnumerable<QueuedFile> files)
    {
        foreach (var member in files.Where(file => file.Owner is not null).GroupBy(file => file.Owner!.Value))
        {
            await grains.GetPrintQuotaGrain(member.Key).ReleaseAsync([.. member.Select(file => file.Print)]);
        }
    }
}
