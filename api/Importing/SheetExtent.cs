using System.Runtime.InteropServices;

namespace Actors.Api.Importing;

/// <summary>The last row and the last column of a sheet that have a value, counted from 1.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct SheetExtent(long LastRow, int LastColumn);
