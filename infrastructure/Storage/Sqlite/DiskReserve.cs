namespace Actors.Storage;

/// <summary>A small file that is given up when the disk is full, so that the process can still start.</summary>
/// <remarks>
/// Even to read a database, SQLite must create an index file beside it, which it deletes when it closes.
/// </remarks>
internal sealed class DiskReserve(string folder)
{
    private const int Bytes = 256 << 10;

    private readonly string _file = Path.Combine(folder, "disk-reserve");

    /// <summary>Call this before the database is opened.</summary>
    public void ReleaseIfDiskIsFull()
    {
        if (new DriveInfo(folder).AvailableFreeSpace < 4 * Bytes)
        {
            File.Delete(_file);
        }
        else
        {
            Refill();
        }
    }

    /// <summary>Takes as much of the reserve as the disk allows.</summary>
    public void Refill()
    {
        try
        {
            if (new FileInfo(_file) is not { Exists: true, Length: Bytes })
            {
                // Random bytes take their space on a file system that compresses.
                OwnerOnlyFile.Write(_file, RandomNumberGenerator.GetBytes(Bytes));
            }
        }
        catch (IOException)
        {
            // The disk is full, which the status page reports.
        }
    }
}
