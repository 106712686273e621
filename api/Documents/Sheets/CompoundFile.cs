using System.Buffers.Binary;

namespace Actors.Api.Importing;

/// <summary>
/// Extracts a stream from a compound file ([MS-CFB]), the container of XLS, DOC and PPT files. No chain of sectors can
/// be longer than the file, so a file whose chains form a loop is rejected.
/// </summary>
public sealed class CompoundFile
{
    private const int MiniSectorBytes = 64;
    private const int MiniStreamCutoff = 4_096;
    private const int DirectoryEntryBytes = 128;
    private const int LeftSiblingOffset = 68;
    private const int RightSiblingOffset = 72;
    private const int ChildOffset = 76;
    private const int HeaderTableOffset = 76;
    private const int HeaderBytes = 512;

    private readonly byte[] _content;
    private readonly int _sectorBytes;
    private readonly byte[] _allocationTable;

    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public CompoundFile(byte[] content)
    {
        _content = content;
        _sectorBytes = content[30] switch
        {
            9 => 512,
            12 => 4_096,
            _ => throw new InvalidDataException("The sector size is not valid."),
        };
        _allocationTable = ReadAllocationTable();
    }

    /// <summary>The sectors, which follow a header of the size of one sector.</summary>
    private ReadOnlySpan<byte> Sectors => _content.AsSpan(_sectorBytes);

    public static bool HasSignature(byte[] content) => content is [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1, ..];

    /// <summary>Returns the first stream that has a name, or null if there is none.</summary>
    public byte[]? FindStream(string name)
    {
        var directory = ReadDirectory();
        var entries = Enumerable.Range(0, directory.Length / DirectoryEntryBytes);
        return FindStream(directory, entries, name);
    }

    /// <summary>Like <see cref="FindStream(string)"/>, but ignores the streams of embedded objects.</summary>
    public byte[]? FindRootStream(string name)
    {
        var directory = ReadDirectory();
        return FindStream(directory, ListRootEntries(directory), name);
    }

    /// <summary>Walks the binary tree of the root's children. An entry that is linked twice is listed once.</summary>
    private static HashSet<int> ListRootEntries(byte[] directory)
    {
        var entries = new HashSet<int>();
        var pending = new Stack<int>();
        pending.Push(ReadInt(directory, ChildOffset));
        while (pending.TryPop(out var entry))
        {
            if (entry >= 0 && entry < directory.Length / DirectoryEntryBytes && entries.Add(entry))
            {
                pending.Push(ReadInt(directory, (entry * DirectoryEntryBytes) + LeftSiblingOffset));
                pending.Push(ReadInt(directory, (entry * DirectoryEntryBytes) + RightSiblingOffset));
            }
        }

        return entries;
    }

    /// <remarks>The markers for the end of a chain and for a free sector are negative when read as signed.</remarks>
    private static int ReadInt(ReadOnlySpan<byte> bytes, int offset) =>
        BinaryPrimitives.ReadInt32LittleEndian(bytes[offset..]);

    private static ReadOnlySpan<byte> GetSector(ReadOnlySpan<byte> sectors, int sectorBytes, int sector)
    {
        // Some programs do not pad the last sector.
        var rest = sectors[checked(sector * sectorBytes)..];
        return rest.IsEmpty
            ? throw new InvalidDataException("A sector lies outside the file.")
            : rest[..Math.Min(rest.Length, sectorBytes)];
    }

    private static byte[] ReadChain(ReadOnlySpan<byte> sectors, int sectorBytes, byte[] table, int start)
    {
        using var chain = new MemoryStream();
        for (var sector = start; sector >= 0; sector = ReadInt(table, sector * sizeof(int)))
        {
            chain.Write(GetSector(sectors, sectorBytes, sector));
            EnsureNoLoop(chain.Length <= sectors.Length);
        }

        return chain.ToArray();
    }

    private static void EnsureNoLoop(bool isWithinFile)
    {
        if (!isWithinFile)
        {
            throw new InvalidDataException("A chain of sectors is longer than the file.");
        }
    }

    private byte[] ReadDirectory() => ReadChain(Sectors, _sectorBytes, _allocationTable, ReadInt(_content, 48));

    private byte[]? FindStream(byte[] directory, IEnumerable<int> entries, string name)
    {
        var terminatedName = Encoding.Unicode.GetBytes($"{name}\0");
        foreach (var entry in entries.Select(index => index * DirectoryEntryBytes))
        {
            if (!directory.AsSpan(entry).StartsWith(terminatedName))
            {
                continue;
            }

            var start = ReadInt(directory, entry + 116);
            var length = ReadInt(directory, entry + 120);
            if (length >= MiniStreamCutoff)
            {
                return ReadChain(Sectors, _sectorBytes, _allocationTable, start)[..length];
            }

            // Short streams are stored inside the stream of the first directory entry, with a table of their own.
            var miniSectors = ReadChain(Sectors, _sectorBytes, _allocationTable, ReadInt(directory, 116));
            var miniTable = ReadChain(Sectors, _sectorBytes, _allocationTable, ReadInt(_content, 60));
            return ReadChain(miniSectors, MiniSectorBytes, miniTable, start)[..length];
        }

        return null;
    }

    /// <summary>Joins the table's sectors, which are listed in the header and in a chain of further lists.</summary>
    private byte[] ReadAllocationTable()
    {
        using var table = new MemoryStream();
        ReadOnlySpan<byte> list = _content.AsSpan(HeaderTableOffset, HeaderBytes - HeaderTableOffset);
        var nextList = ReadInt(_content, 68);
        while (true)
        {
            for (var offset = 0; offset < list.Length; offset += sizeof(int))
            {
                var sector = ReadInt(list, offset);
                if (sector < 0)
                {
                    return table.ToArray();
                }

                table.Write(GetSector(Sectors, _sectorBytes, sector));
                EnsureNoLoop(table.Length <= _content.Length);
            }

            if (nextList < 0)
            {
                return table.ToArray();
            }

            var next = GetSector(Sectors, _sectorBytes, nextList);
            list = next[..(_sectorBytes - sizeof(int))];
            nextList = ReadInt(next, _sectorBytes - sizeof(int));
        }
    }
}
