using System.Runtime.InteropServices;

namespace Actors.Importing;

/// <summary>Texts in one array: where each starts, where the last ends, and then their UTF-8 bytes.</summary>
/// <remarks>A string for each cell would take four times the size of a file.</remarks>
internal readonly record struct PackedTexts
{
    private readonly byte[] _bytes;

    public PackedTexts(ReadOnlySpan<string> texts)
    {
        var position = (texts.Length + 1) * sizeof(int);
        var length = position;
        foreach (var text in texts)
        {
            length += Encoding.UTF8.GetByteCount(text);
        }

        _bytes = new byte[length];
        var bounds = MemoryMarshal.Cast<byte, int>(_bytes.AsSpan(0, position));
        bounds[0] = position;
        for (var index = 0; index < texts.Length; index++)
        {
            position += Encoding.UTF8.GetBytes(texts[index], _bytes.AsSpan(position));
            bounds[index + 1] = position;
        }
    }

    public int Count => (GetStart(0) / sizeof(int)) - 1;

    /// <summary>The text at an index, or an empty string if there is none.</summary>
    public string this[int index] => Encoding.UTF8.GetString(GetUtf8(index));

    public int ByteCount => _bytes.Length;

    public ReadOnlySpan<byte> GetUtf8(int index) =>
        index >= 0 && index < Count ? _bytes.AsSpan(GetStart(index)..GetStart(index + 1)) : [];

    public ImmutableArray<string> Unpack()
    {
        var texts = new string[Count];
        for (var index = 0; index < texts.Length; index++)
        {
            texts[index] = this[index];
        }

        return ImmutableCollectionsMarshal.AsImmutableArray(texts);
    }

    public int CountFilled()
    {
        var filled = 0;
        for (var index = 0; index < Count; index++)
        {
            filled += GetStart(index) < GetStart(index + 1) ? 1 : 0;
        }

        return filled;
    }

    public bool Contains(byte ascii) => _bytes.AsSpan(GetStart(0)).Contains(ascii);

    private int GetStart(int index) => BitConverter.ToInt32(_bytes, index * sizeof(int));
}
