namespace Actors.Api.Tallying.Common;

/// <summary>The positions in the scan log that have a special meaning for clients.</summary>
internal static class LogCursors
{
    /// <summary>The cursor for the whole scan log. The cursor 0 would list only the last 24 hours.</summary>
    public const long Start = 1;
}
