# Answers calls of Go's runtime inside the program, from the page that it shares with the tracer (ClockPage).
# Each entry begins with the instructions that its caller had before `syscall`; the stack is one return address deeper.
    .intel_syntax noprefix
    .set PAGE, 0x550000000000
    .set NOW, 0
    .set READINGS, 8
    .set WOKEN, 32
    .set QUIET, 40
    .set EMPTY, 48

futex:
    mov rdi, [rsp+16]
    mov esi, [rsp+24]
    mov edx, [rsp+28]
    mov r10, [rsp+32]
    mov r8, [rsp+40]
    mov r9d, [rsp+48]
    mov eax, 202
    movabs r11, PAGE
    cmp esi, 129                        # FUTEX_WAKE_PRIVATE
    jne kernel
    cmp edx, 1
    jne kernel
    cmp qword ptr [r11+WOKEN], 0        # There is room for one in a turn.
    jne kernel
    mov [r11+WOKEN], rdi
    xor eax, eax                        # Go asks only whether it failed.
    jmp answered

    .org 0x50, 0xcc
poll:                                   # up to Go 1.19
    mov edi, [rsp+16]
    mov rsi, [rsp+24]
    mov edx, [rsp+32]
    mov r10d, [rsp+36]
    xor r8d, r8d
    mov eax, 281
    jmp decide

    .org 0x70, 0xcc
any:                                    # reads from Go 1.19 on, and polls from 1.20 on
    mov r10, rsi
    mov rdx, rdi
    mov rsi, rcx
    mov rdi, rbx
decide:
    movabs r11, PAGE
    cmp qword ptr [r11+READINGS], 1000  # A loop of these must let others run: ClockPage.MaxReadings.
    jge kernel
    test rax, rax
    jz read
    cmp rax, 281                        # epoll_pwait
    jne kernel
    test r10d, r10d
    jnz kernel
    cmp rdi, [r11+QUIET]
    jne kernel
    xor eax, eax
counted:
    inc qword ptr [r11+READINGS]
answered:
    add qword ptr [r11+NOW], 1000
    ret
kernel:
    syscall
    ret
read:
    cmp rdi, [r11+EMPTY]
    jne kernel
    test rdx, rdx
    jz kernel
    mov rax, -11                        # EAGAIN
    jmp counted

    .org 0xd0, 0xcc
sleep:                                  # Always stops, at an address that tells it from the program's own sleeps.
    lea rdi, [rsp+8]
    xor esi, esi
    mov eax, 35
    syscall
    ret
