using System.Runtime.InteropServices;

namespace Actors.Silo.Hosting;

/// <summary>Configures the C library's allocator, which SQLite and the picture decoders use.</summary>
internal static class NativeHeap
{
    /// <summary><c>M_MMAP_THRESHOLD</c> in mallopt(3).</summary>
    private const int MapThresholdOption = -3;
    private const int MapThresholdBytes = 128 << 10;

    /// <summary>Returns large blocks to the system when they are freed.</summary>
    /// <remarks>By default, glibc raises the threshold to the largest freed block, and keeps what lies below.</remarks>
    public static void ReturnLargeBlocks()
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        try
        {
            _ = SetOption(MapThresholdOption, MapThresholdBytes);
        }
        catch (EntryPointNotFoundException)
        {
            // musl has no options, and returns large blocks anyway.
        }
    }

#pragma warning disable SYSLIB1054 // LibraryImport would require unsafe code.
    [DllImport("libc", EntryPoint = "mallopt")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetOption(int option, int value);
#pragma warning restore SYSLIB1054
}
