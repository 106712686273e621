namespace Actors.SystemKit;

/// <summary>Uses /proc to find the local process that owns one end of a TCP connection.</summary>
internal static class SocketOwner
{
    private const int LocalAddressColumn = 1;
    private const int RemoteAddressColumn = 2;
    private const int InodeColumn = 9;

    /// <summary>Returns whether a process owns the socket with the given local and remote ports.</summary>
    public static bool IsOwnedBy(int processId, int port, int remotePort) =>
        FindInode(port, remotePort) is { } inode
        && ListFileDescriptorTargets(processId).Contains($"socket:[{inode}]", StringComparer.Ordinal);

    private static string? FindInode(int port, int remotePort)
    {
        var (local, remote) = ($":{port:X4}", $":{remotePort:X4}");
        return new[] { "/proc/net/tcp6", "/proc/net/tcp" }
            .Where(File.Exists)
            .SelectMany(table => File.ReadLines(table).Skip(1))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .FirstOrDefault(columns =>
                columns[LocalAddressColumn].EndsWith(local, StringComparison.Ordinal)
                && columns[RemoteAddressColumn].EndsWith(remote, StringComparison.Ordinal)
            )
            ?[InodeColumn];
    }

    private static IEnumerable<string?> ListFileDescriptorTargets(int processId)
    {
        try
        {
            return
            [
                .. Directory
                    .EnumerateFileSystemEntries(string.Create(CultureInfo.InvariantCulture, $"/proc/{processId}/fd"))
                    .Select(file => new FileInfo(file).LinkTarget),
            ];
        }
        catch (IOException)
        {
            // The process has ended.
            return [];
        }
    }
}
