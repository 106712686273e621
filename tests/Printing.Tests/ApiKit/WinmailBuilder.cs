namespace Actors.ApiKit;

/// <summary>Writes the winmail.dat in which Outlook packs attachments (MS-OXTNEF, 2.1.3).</summary>
internal static class WinmailBuilder
{
    private const uint Signature = 0x223E9F78;
    private const byte MessageLevel = 1;
    private const byte AttachmentLevel = 2;
    private const int VersionTag = 0x00089006;
    private const int CodePageTag = 0x00069007;
    private const int RenderDataTag = 0x00069002;
    private const int TitleTag = 0x00018010;
    private const int DataTag = 0x0006800F;

    public static byte[] Create(params (string Name, byte[] Content)[] files)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        writer.Write(Signature);
        writer.Write((ushort)1);
        WriteAttribute(writer, MessageLevel, VersionTag, [0, 0, 1, 0]);
        WriteAttribute(writer, MessageLevel, CodePageTag, [0xE4, 0x04, 0, 0, 0, 0, 0, 0]);
        foreach (var (name, content) in files)
        {
            WriteAttribute(writer, AttachmentLevel, RenderDataTag, [1, 0, .. new byte[12]]);
            WriteAttribute(writer, AttachmentLevel, TitleTag, Encoding.Latin1.GetBytes($"{name}\0"));
            WriteAttribute(writer, AttachmentLevel, DataTag, content);
        }

        return stream.ToArray();
    }

    private static void WriteAttribute(BinaryWriter writer, byte level, int tag, byte[] value)
    {
        writer.Write(level);
        writer.Write(tag);
        writer.Write(value.Length);
        writer.Write(value);
        writer.Write(unchecked((ushort)value.Sum(part => part)));
    }
}
