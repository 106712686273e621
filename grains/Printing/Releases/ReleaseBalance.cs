namespace Actors.Printing;

/// <summary>Distributes the unused released sheets of some files among their prints, in memory.</summary>
internal sealed class ReleaseBalance(IEnumerable<JobRelease> releases)
{
    private readonly Dictionary<Guid, int> _unused = releases.ToDictionary(
        release => release.File,
        release => release.Unused
    );

    public int GetUnused(Guid file) => _unused.GetValueOrDefault(file);

    /// <summary>Spends a file's released sheets on a print, and returns the rest, which the limits count.</summary>
    public int Spend(Guid file, int sheets)
    {
        var covered = Math.Min(sheets, GetUnused(file));
        _unused[file] = GetUnused(file) - covered;
        return sheets - covered;
    }
}
