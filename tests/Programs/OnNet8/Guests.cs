using System.Text;

namespace OnNet8;

public sealed class Guests
{
    public int Add(string name)
    {
        using (var file = new FileStream("guests.txt", FileMode.Append))
        {
            file.Write(Encoding.UTF8.GetBytes(name + "\n"));
            file.Flush(flushToDisk: true);
        }

        return File.ReadAllLines("guests.txt").Length;
    }
}
