using Microsoft.Win32.SafeHandles;

namespace Actors.Storage;

/// <summary>
/// Opens a file that the caller has opened already, and has named <c>/dev/fd/N</c>. Root passes files like this to a
/// command that runs as the service's user, who would not be allowed to open that path.
/// </summary>
public static class InheritedFile
{
    private const string Prefix = "/dev/fd/";

    /// <summary>Returns null for any other path. The descriptor stays open when the stream is disposed.</summary>
    public static FileStream? TryOpen(string path, FileAccess access) =>
        FindDescriptor(path) is { } descriptor
            ? new FileStream(new SafeFileHandle(descriptor, ownsHandle: false), access, bufferSize: 0)
            : null;

    public static bool IsNamedBy(string path) => FindDescriptor(path) is not null;

    /// <summary>Opens any path for reading.</summary>
    public static FileStream OpenRead(string path) => TryOpen(path, FileAccess.Read) ?? File.OpenRead(path);

    private static int? FindDescriptor(string path) =>
        !OperatingSystem.IsWindows()
        && path.StartsWith(Prefix, StringComparison.Ordinal)
        && int.TryParse(path.AsSpan(Prefix.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
