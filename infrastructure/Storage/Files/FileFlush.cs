using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Actors.Storage;

/// <summary>Flushes files and directories to disk (fsync).</summary>
public static class FileFlush
{
    public static async ValueTask FlushFileAsync(string path)
    {
        await using var file = new FileStream(
            path,
            FileMode.Open,
            FileAccess.ReadWrite,
            FileShare.ReadWrite,
            bufferSize: 0,
            FileOptions.Asynchronous
        );
        file.Flush(flushToDisk: true);
    }

    /// <summary>
    /// Flushes a directory so that created and renamed files survive a crash. Does nothing on Windows.
    /// </summary>
    public static void FlushFolder(string folder)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        const int readOnly = 0;
        using var handle = OpenFolder(folder, readOnly);
        if (handle.IsInvalid || Sync(handle) != 0)
        {
            throw new IOException(
                $"The folder {folder} could not be flushed to disk (error {Marshal.GetLastPInvokeError()})."
            );
        }
    }

#pragma warning disable SYSLIB1054, CA2101 // LibraryImport would require unsafe code. The path is marshalled as UTF-8.
    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern SafeFileHandle OpenFolder([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Sync(SafeFileHandle handle);
#pragma warning restore SYSLIB1054, CA2101
}
