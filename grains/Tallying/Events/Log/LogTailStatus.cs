using System.Runtime.InteropServices;

namespace Actors.Tallying.Events;

/// <summary>How current a <see cref="LogTail"/> is.</summary>
/// <param name="CheckedAt">The timestamp at which the tail was last known to reach the end of the log.</param>
/// <param name="HasOtherWriters">Whether that check found rows of other processes.</param>
/// <param name="IsBehind">Whether the tail is known to lack rows.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct LogTailStatus(long CheckedAt, bool HasOtherWriters, bool IsBehind);
