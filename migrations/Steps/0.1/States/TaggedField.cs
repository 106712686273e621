using System.Buffers.Binary;

namespace Actors.Migrations.FirstFormat;

/// <summary>A field of a message in the encoding of the first format's built-in engine.</summary>
/// <remarks>
/// A message is a sequence of fields. Each starts with the varint <c>id &lt;&lt; 2 | wire type</c>. The stored types
/// used only two of the wire types: a varint, and a varint length followed by that many bytes.
/// </remarks>
internal readonly struct TaggedField
{
    private const int VarintWireType = 0;
    private const int BytesWireType = 2;
    private const int UuidLength = 16;

    private readonly ulong _number;
    private readonly ReadOnlyMemory<byte>? _bytes;

    private TaggedField(ulong id, ulong number, ReadOnlyMemory<byte>? bytes)
    {
        Id = id;
        _number = number;
        _bytes = bytes;
    }

    public ulong Id { get; }

    /// <summary>Wraps a stored state, which is a message without a tag.</summary>
    public static TaggedField FromMessage(ReadOnlyMemory<byte> message) => new(id: 0, number: 0, message);

    public bool ReadBoolean() => ReadVarint() != 0;

    /// <summary>Reads a signed number, an enum or the ticks of a duration, which are all zigzag encoded.</summary>
    public long ReadNumber()
    {
        var zigzag = ReadVarint();
        return (long)(zigzag >> 1) ^ -(long)(zigzag & 1);
    }

    public ReadOnlyMemory<byte> ReadBytes() => _bytes ?? throw Damaged("a number is in the place of bytes");

    public string ReadText() => Encoding.UTF8.GetString(ReadBytes().Span);

    public Guid ReadUuid() =>
        ReadBytes() is { Length: UuidLength } bytes
            ? new(bytes.Span, bigEndian: true)
            : throw Damaged("a UUID does not have 16 bytes");

    /// <summary>Reads 8 bytes of UTC ticks, and 2 bytes of offset in minutes unless the offset is zero.</summary>
    public DateTimeOffset ReadTime()
    {
        var bytes = ReadBytes().Span;
        if (bytes.Length is not (sizeof(long) or sizeof(long) + sizeof(short)))
        {
            throw Damaged("a time has neither 8 nor 10 bytes");
        }

        var ticks = BinaryPrimitives.ReadInt64LittleEndian(bytes);
        var minutes = bytes.Length == sizeof(long) ? 0 : BinaryPrimitives.ReadInt16LittleEndian(bytes[sizeof(long)..]);
        try
        {
            return new DateTimeOffset(ticks, TimeSpan.Zero).ToOffset(TimeSpan.FromMinutes(minutes));
        }
        catch (ArgumentOutOfRangeException)
        {
            throw Damaged("a time is out of range");
        }
    }

    /// <summary>Reads the members of a record, or the elements of a list.</summary>
    public List<TaggedField> ReadFields()
    {
        var fields = new List<TaggedField>();
        var rest = ReadBytes();
        while (!rest.IsEmpty)
        {
            var tag = TakeVarint(ref rest);
            var value = TakeVarint(ref rest);
            switch (tag & 3)
            {
                case VarintWireType:
                    fields.Add(new(tag >> 2, value, bytes: null));
                    break;
                case BytesWireType when value <= (ulong)rest.Length:
                    fields.Add(new(tag >> 2, number: 0, rest[..(int)value]));
                    rest = rest[(int)value..];
                    break;
                default:
                    throw Damaged("a field is cut off or of an unknown type");
            }
        }

        return fields;
    }

    private static ulong TakeVarint(ref ReadOnlyMemory<byte> rest)
    {
        var value = 0UL;
        for (var shift = 0; shift < 64 && !rest.IsEmpty; shift += 7)
        {
            var next = rest.Span[0];
            rest = rest[1..];
            value |= (ulong)(next & 0x7F) << shift;
            if (next < 0x80)
            {
                return value;
            }
        }

        throw Damaged("a number does not end");
    }

    private static InvalidDataException Damaged(string reason) => new($"A stored grain state is damaged: {reason}.");

    private ulong ReadVarint() => _bytes is null ? _number : throw Damaged("bytes are in the place of a number");
}
